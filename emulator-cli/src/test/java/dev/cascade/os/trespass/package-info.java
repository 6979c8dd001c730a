/** A class of the operating system that breaks an architecture rule; it never runs. */
package dev.cascade.os.trespass;
