package io.gossip.compatibility;

import static java.util.Objects.requireNonNull;

import io.gossip.spring.owner.KeyOwners;
import io.gossip.spring.owner.Ownership;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * A program that runs a web application until its input ends, with the jars of either version. It
 * tells by HTTP what its code sees.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableConfigurationProperties(ShopProgram.Shop.class)
@RestController
class ShopProgram {

  private final Shop shop;
  private final DiscoveryClient discovery;
  private final KeyOwners owners;

  ShopProgram(Shop shop, DiscoveryClient discovery, KeyOwners owners) {
    this.shop = shop;
    this.discovery = discovery;
    this.owners = owners;
  }

  /** The arguments are the name, and further properties. */
  public static void main(String[] args) throws IOException {
    List<String> properties = List.of(args).subList(1, args.length);
    ConfigurableApplicationContext application =
        Applications.start(
            ShopProgram.class, WebApplicationType.SERVLET, args[0], event -> {}, properties);
    System.out.println("started " + Applications.port(application));
    System.in.readAllBytes();
    System.exit(0);
  }

  @GetMapping("/shop")
  Shop shop() {
    return shop;
  }

  @GetMapping("/instances/{service}")
  List<String> instances(@PathVariable String service) {
    return discovery.getInstances(service).stream()
        .map(each ->
            each.getInstanceId()
                + " "
                + each.getUri()
                + " "
                + requireNonNull(each.getMetadata()).get("team"))
        .sorted()
        .toList();
  }

  /** Returns for each of a thousand keys its owner, and then the owner with its successors. */
  @GetMapping("/owners")
  List<List<String>> owners() {
    Ownership shops = owners.of("shop");
    return IntStream.range(0, 1000)
        .mapToObj(i -> "Kunde-ü-" + i)
        .map(key -> Stream.concat(shops.owner(key).stream(), shops.owners(key, 3).stream()))
        .map(all -> all.map(each -> each.service().instanceId()).toList())
        .toList();
  }

  /** Properties that follow the settings. Each shop can have a colour that it refuses. */
  @ConfigurationProperties("shop")
  public static final class Shop implements Validator {
    private String colour = "white";
    private String refusedColour = "";
    private int limit;

    public String getColour() {
      return colour;
    }

    public void setColour(String colour) {
      this.colour = colour;
    }

    public void setRefusedColour(String refusedColour) {
      this.refusedColour = refusedColour;
    }

    public int getLimit() {
      return limit;
    }

    public void setLimit(int limit) {
      this.limit = limit;
    }

    @Override
    public boolean supports(Class<?> type) {
      return type == Shop.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
      if (target instanceof Shop tried && tried.colour.equals(tried.refusedColour)) {
        errors.rejectValue("colour", "refused");
      }
    }
  }
}
