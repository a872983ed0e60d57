/** Which properties of an application may be set from outside. */
@NullMarked
package io.gossip.spring.settings;

import org.jspecify.annotations.NullMarked;
