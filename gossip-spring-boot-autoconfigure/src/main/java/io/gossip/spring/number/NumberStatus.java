package io.gossip.spring.number;

import org.jspecify.annotations.Nullable;

/**
 * How a number of this application is read.
 *
 * @param problem why its meter or supplier gives no value now; {@code null} if it gives one
 * @param failures readings that threw an exception or took too long
 */
public record NumberStatus(String name, @Nullable String problem, long failures) {}
