package io.gossip.spring.fleet.eureka;

/** Writes one of Eureka's documents, which have the same structure in JSON and XML. */
interface DocumentWriter extends AutoCloseable {

  /** The only field that has another spelling in XML. */
  String OVERRIDE = "overriddenStatus";

  void begin(String element);

  void end();

  /** Writes an attribute of the element that has just begun. */
  void attribute(String name, String value);

  /** Writes the value of an element that has attributes. */
  void content(int value);

  void text(String name, String value);

  void number(String name, long value);

  /** Writes a text under a key of the user's choice. */
  void entry(String key, String value);

  /** Runs a task that writes any number of elements with this name. */
  void list(String element, Runnable elements);

  @Override
  void close();
}
