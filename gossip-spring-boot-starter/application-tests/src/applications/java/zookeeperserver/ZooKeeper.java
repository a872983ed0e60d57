package zookeeperserver;

import java.io.File;
import java.net.InetSocketAddress;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/** ZooKeeper's server on the address of a web server. Its argument is the folder for its data. */
public class ZooKeeper {

  public static void main(String[] args) throws Exception {
    File data = new File(args[0]);
    InetSocketAddress address =
        new InetSocketAddress(
            System.getProperty("server.address"), Integer.getInteger("server.port"));
    ServerCnxnFactory connections = ServerCnxnFactory.createFactory(address, 100);
    connections.startup(new ZooKeeperServer(data, data, ZooKeeperServer.DEFAULT_TICK_TIME));
    System.out.println("ZooKeeper listens");
    connections.join();
  }
}
