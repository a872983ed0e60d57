/** What the service inherits from its registration in another registry, and tells that registry. */
@NullMarked
package io.gossip.spring.otherregistry.registration;

import org.jspecify.annotations.NullMarked;
