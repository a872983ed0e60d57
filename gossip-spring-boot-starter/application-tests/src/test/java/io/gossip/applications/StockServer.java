package io.gossip.applications;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A web server in the tests' process that can misbehave in ways that real ones do not offer. */
final class StockServer implements AutoCloseable {

  /** What it does with a request that it has read. */
  enum Mode {
    /** Answers with its id, a colon and the request's body. */
    WELL,
    /** Does that after a second. */
    SLOW,
    ERROR,
    NOT_FOUND,
    /** Closes its port, and answers 503. */
    STOP,
    /** Closes its port, and sends the client to a path of its own. */
    STOP_AND_REDIRECT,
    /** Closes the connection without an answer. */
    BREAK,
    /** Closes its port and then the connection, as a process that is killed. */
    CRASH,
    /** Closes the connection after the first chunk of the body. */
    BREAK_BODY,
    /** Sends the client to a port that refuses connections. */
    REDIRECT,
    /** Passes on the refusal that it has got for a call of its own, as a gateway does. */
    RELAY_REFUSAL,
    /** Answers when it is {@linkplain #release released}. */
    HOLD,
    /** Sends the client to a path of its own when it is released. */
    HOLD_AND_REDIRECT,
    /** Sends the headers and the first byte at once, and the rest when it is released. */
    HOLD_BODY
  }

  private static final String FIRST_CHUNK =
      "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n";

  final String id;
  final int port = Ports.next();

  /** The bodies of the requests that it has read. */
  final List<String> received = new CopyOnWriteArrayList<>();

  /** The names of all headers that it has read, in lower case. */
  final Set<String> headers = ConcurrentHashMap.newKeySet();

  /** The connections on which a request has begun. */
  final AtomicInteger connections = new AtomicInteger();

  volatile Mode mode = Mode.WELL;
  volatile String relayedMark = "";

  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private volatile ServerSocket listener;
  private volatile CompletableFuture<Boolean> portIsFree = new CompletableFuture<>();

  StockServer(String id) {
    this.id = id;
    listener = listen();
  }

  /** Refuses new connections, and keeps those that it has. */
  void closePort() {
    try {
      listener.close();
      portIsFree.join(); // the system keeps it while a thread waits for connections
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lets attempts to connect go unanswered, by a queue of connections that is full. */
  void silencePort() {
    closePort();
    try {
      listener = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
      while (true) {
        try (Socket queued = new Socket()) {
          queued.connect(listener.getLocalSocketAddress(), 500);
        }
      }
    } catch (SocketTimeoutException full) {
      // as intended
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void openPort() {
    listener = listen();
  }

  void release() {
    released.complete(true);
  }

  @Override
  public void close() {
    closePort();
    release();
  }

  private ServerSocket listen() {
    try {
      ServerSocket socket = new ServerSocket(port, 100, InetAddress.getLoopbackAddress());
      portIsFree = new CompletableFuture<>();
      inBackground(() -> accept(socket));
      return socket;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept(ServerSocket socket) {
    try {
      while (true) {
        Socket connection = socket.accept();
        inBackground(() -> serve(connection));
      }
    } catch (IOException closed) {
      portIsFree.complete(true);
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), ISO_8859_1));
      if (in.readLine() == null) {
        return; // a check of the port
      }
      connections.incrementAndGet();
      String body = readBody(in);
      Mode now = mode;
      received.add(body);
      if (now == Mode.CRASH || now == Mode.STOP || now == Mode.STOP_AND_REDIRECT) {
        closePort();
      }
      if (now == Mode.SLOW) {
        new CompletableFuture<>().completeOnTimeout(true, 1, TimeUnit.SECONDS).join();
      }
      if (now == Mode.BREAK_BODY) {
        connection.getOutputStream().write(FIRST_CHUNK.getBytes(ISO_8859_1));
        return;
      }
      String text = id + ":" + body;
      String answer =
          "HTTP/1.1 %s\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: %s\r\n\r\n%s"
              .formatted(status(now), Integer.toString(text.length()), text);
      int atOnce =
          switch (now) {
            case BREAK, CRASH, HOLD, HOLD_AND_REDIRECT -> 0;
            case HOLD_BODY -> answer.length() - text.length() + 1;
            default -> answer.length();
          };
      connection.getOutputStream().write(answer.substring(0, atOnce).getBytes(ISO_8859_1));
      if (now == Mode.HOLD || now == Mode.HOLD_AND_REDIRECT || now == Mode.HOLD_BODY) {
        released.join();
        connection.getOutputStream().write(answer.substring(atOnce).getBytes(ISO_8859_1));
      }
    } catch (IOException gone) {
      // the caller no longer waits
    }
  }

  private String status(Mode mode) {
    return switch (mode) {
      case STOP -> "503 Unavailable";
      case STOP_AND_REDIRECT, HOLD_AND_REDIRECT -> "303 See Other\r\nLocation: /receipt";
      case RELAY_REFUSAL -> "421 Misdirected\r\nGossip-Refused: " + relayedMark;
      case ERROR -> "500 Error";
      case NOT_FOUND -> "404 Not Found";
      case REDIRECT -> "303 See Other\r\nLocation: http://" + Ports.HOST + ":" + Ports.next() + "/";
      default -> "200 OK";
    };
  }

  private String readBody(BufferedReader in) throws IOException {
    int length = 0;
    boolean isChunked = false;
    for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
      String header = line.toLowerCase(Locale.ROOT);
      headers.add(header.replaceFirst(":.*", ""));
      isChunked |= header.startsWith("transfer-encoding:");
      length =
          header.startsWith("content-length:")
              ? Integer.parseInt(line.substring(15).trim())
              : length;
    }
    StringBuilder body = new StringBuilder();
    do {
      length =
          isChunked ? Integer.parseInt(Objects.requireNonNullElse(in.readLine(), "1"), 16) : length;
      for (int i = 0; i < length; i++) {
        int next = in.read();
        if (next < 0) {
          throw new EOFException();
        }
        body.append((char) next);
      }
    } while (isChunked && in.readLine() != null && length > 0);
    return body.toString();
  }

  private static void inBackground(Runnable task) {
    Thread thread = new Thread(task, "stock-server");
    thread.setDaemon(true);
    thread.start();
  }
}
