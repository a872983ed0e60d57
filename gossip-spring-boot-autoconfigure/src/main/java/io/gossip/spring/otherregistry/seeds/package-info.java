/** Another registry as a source of seeds. */
@NullMarked
package io.gossip.spring.otherregistry.seeds;

import org.jspecify.annotations.NullMarked;
