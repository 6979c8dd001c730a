/**
 * HTTP messages between clients, proxies and servers, shared by all models, and the actor of health
 * checks.
 */
@NullMarked
package dev.cascade.models.http;

import org.jspecify.annotations.NullMarked;
