/**
 * The fuzz targets: one class for each place where a node takes bytes or text from outside. Jazzer
 * calls a method of this class with bytes of its choice, and the method throws an exception if they
 * have caused a fault. {@link io.gossip.fuzz.Seeds} creates the first inputs with the real writers.
 * The ordinary tests run each target with these inputs and with damaged copies of them.
 * docs/contributing/SECURITY-TESTS.md describes how to run the targets.
 */
@NullMarked
package io.gossip.fuzz;

import org.jspecify.annotations.NullMarked;
