/**
 * What this application's own calls show about instances: one record for each instance, and its
 * comparison with the other instances of its service. Time is a parameter, and nothing here does
 * I/O.
 */
@NullMarked
package io.gossip.spring.loadbalancer.calls;

import org.jspecify.annotations.NullMarked;
