/**
 * The header with which a load-balanced call names its addressee, and the receivers that refuse a
 * call that is meant for another. Addresses are reused, so a caller with an old view may reach
 * another service or another environment.
 */
@NullMarked
package io.gossip.spring.addressee;

import org.jspecify.annotations.NullMarked;
