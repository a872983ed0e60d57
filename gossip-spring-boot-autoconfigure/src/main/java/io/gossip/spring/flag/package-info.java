/** Feature flags for OpenFeature, read from the properties {@code feature.*}. */
@NullMarked
package io.gossip.spring.flag;

import org.jspecify.annotations.NullMarked;
