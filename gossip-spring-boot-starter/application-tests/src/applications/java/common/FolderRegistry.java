package common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Another registry: a folder with a file for each service, with "id port zone" on each line. */
public class FolderRegistry implements DiscoveryClient {

  private final Path folder;

  FolderRegistry(@Value("${registry}") String folder) {
    this.folder = Path.of(folder);
  }

  @Override
  public String description() {
    return "a folder";
  }

  @Override
  public int getOrder() {
    return 1;
  }

  @Override
  public List<String> getServices() {
    return List.of();
  }

  @Override
  public List<ServiceInstance> getInstances(String service) {
    try {
      return Files.readAllLines(folder.resolve(service)).stream()
          .map(line -> line.split(" "))
          .<ServiceInstance>map(words ->
              new DefaultServiceInstance(
                  words[0],
                  service,
                  "127.0.0.1",
                  Integer.parseInt(words[1]),
                  false,
                  Map.of("zone", words[2])))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }
}
