package io.gossip.spring.fleet.eureka;

import io.gossip.spring.actuate.MetadataSecrets;
import java.util.Map;

/** Writes the nested parts of an instance. */
final class InstanceParts {
  private InstanceParts() {}

  static void port(DocumentWriter out, String name, int port, boolean isEnabled) {
    out.begin(name);
    out.attribute("enabled", Boolean.toString(isEnabled));
    out.content(port);
    out.end();
  }

  /** Clients load the class, so it is never the one that a registration names. */
  static void dataCenter(DocumentWriter out, Map<String, String> ofAmazon) {
    out.begin("dataCenterInfo");
    if (ofAmazon.isEmpty()) {
      out.attribute("class", "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo");
      out.text("name", "MyOwn");
    } else {
      out.attribute("class", "com.netflix.appinfo.AmazonInfo");
      out.text("name", "Amazon");
      metadata(out, ofAmazon, false);
    }
    out.end();
  }

  static void lease(DocumentWriter out, long renewalSeconds, long seconds, long since) {
    out.begin("leaseInfo");
    out.number("renewalIntervalInSecs", renewalSeconds);
    out.number("durationInSecs", seconds);
    out.number("registrationTimestamp", since);
    out.number("lastRenewalTimestamp", since);
    out.number("evictionTimestamp", 0);
    out.number("serviceUpTimestamp", since);
    out.end();
  }

  static void metadata(DocumentWriter out, Map<String, String> metadata, boolean hidesSecrets) {
    out.begin("metadata");
    (hidesSecrets ? MetadataSecrets.hide(metadata) : metadata)
        .forEach((key, value) -> {
          if (!key.isEmpty()
              && !key.equals("@class")) { // clients would take it for the type of the map
            out.entry(key, value);
          }
        });
    out.end();
  }
}
