package io.gossip.spring.fleet.eureka;

/**
 * An instance in Eureka's terms. Spring's clients refuse a whole list for one field or status that
 * they do not know.
 */
interface ListedInstance {
  /** The entry of the metadata that says who has set the status. */
  String STATUS_CAUSE = "gossip.status-cause";

  /** Returns the name of its application, in upper case. */
  String app();

  /** Returns its id, which is unique within the application. */
  String id();

  String status();

  boolean hasId(String asked);

  boolean hasVirtualHost(String name, boolean isSecure);

  void writeTo(DocumentWriter out);
}
