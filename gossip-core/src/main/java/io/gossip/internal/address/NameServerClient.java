package io.gossip.internal.address;

import java.io.IOException;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.spi.NamingManager;

/**
 * Asks name servers through the DNS provider of the JDK. It is the only class that needs the
 * modules {@code java.naming} and {@code jdk.naming.dns}, and is loaded with the first question.
 */
final class NameServerClient {

  private NameServerClient() {}

  /**
   * Returns the SRV records of exactly this name, as text; none if the name has none.
   *
   * @throws IOException if no server answers, or the answer is an error
   */
  @SuppressWarnings({
    "BanJNDI", // the DNS provider returns strings, and is used here without URL contexts
    "JdkObsolete"
  })
  static List<String> serviceRecords(String servers, String name) throws IOException {
    Hashtable<String, String> settings = new Hashtable<>();
    settings.put("java.naming.factory.initial", "com.sun.jndi.dns.DnsContextFactory");
    settings.put("java.naming.provider.url", servers);
    settings.put("com.sun.jndi.dns.timeout.initial", "1000");
    settings.put("com.sun.jndi.dns.timeout.retries", "2");
    try {
      DirContext dns = (DirContext) NamingManager.getInitialContext(settings);
      try {
        Attribute records = dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
        return records == null
            ? List.of()
            : Collections.list(records.getAll()).stream().map(Object::toString).toList();
      } finally {
        dns.close();
      }
    } catch (NameNotFoundException e) {
      return List.of();
    } catch (NamingException e) {
      throw new IOException(e);
    }
  }
}
