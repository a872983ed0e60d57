package io.gossip.spring.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Properties of many kinds. */
public class Shop {
  /** An element of a list and of a map. */
  public static class Server {
    private String host = "";
    private int port;

    public String getHost() {
      return host;
    }

    public void setHost(String host) {
      this.host = host;
    }

    public int getPort() {
      return port;
    }

    public void setPort(int port) {
      this.port = port;
    }
  }

  /** A nested value. */
  public record Hours(int from, int to) {}

  private final Map<String, Integer> prices = new LinkedHashMap<>(Map.of("water", 1));
  private final List<String> tags = new ArrayList<>();
  private Map<String, Server> regions = new TreeMap<>();
  private Map<String, Object> extras = new LinkedHashMap<>();
  private List<Server> servers = List.of();
  private Hours hours = new Hours(0, 0);
  private int limit = 7;

  public Map<String, Integer> getPrices() {
    return prices;
  }

  public List<String> getTags() {
    return tags;
  }

  public Map<String, Server> getRegions() {
    return regions;
  }

  public void setRegions(Map<String, Server> regions) {
    this.regions = regions;
  }

  public Map<String, Object> getExtras() {
    return extras;
  }

  public void setExtras(Map<String, Object> extras) {
    this.extras = extras;
  }

  public List<Server> getServers() {
    return servers;
  }

  public void setServers(List<Server> servers) {
    this.servers = servers;
  }

  public Hours getHours() {
    return hours;
  }

  public void setHours(Hours hours) {
    this.hours = hours;
  }

  public int getLimit() {
    return limit;
  }

  public void setLimit(int limit) {
    this.limit = limit;
  }

  /** Returns the configuration of a properties bean. A local type gets no metadata file. */
  static Class<?> asBean() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Shop shop() {
        return new Shop();
      }
    }
    return Beans.class;
  }
}
