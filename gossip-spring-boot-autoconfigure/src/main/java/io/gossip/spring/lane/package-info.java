/** The lane of a request, and how it follows the request from hop to hop. */
@NullMarked
package io.gossip.spring.lane;

import org.jspecify.annotations.NullMarked;
