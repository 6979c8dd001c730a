/** HTTP messages between clients, proxies and servers, shared by all models. */
@NullMarked
package dev.cascade.models.http;

import org.jspecify.annotations.NullMarked;
