package io.quorate.store.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http2.Http2Exception;
import io.quorate.store.http.ServerLoad.Drop;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a connection on which something has gone wrong. */
final class CloseOnError extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);

  private final HttpConnection connection;

  CloseOnError(HttpConnection connection) {
    this.connection = connection;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    report(connection, cause);
    var _ = context.close();
  }

  static void report(HttpConnection connection, Throwable cause) {
    Object client = connection.channel().remoteAddress();
    switch (cause) {
      case IOException _ -> LOG.debug("the client at {} has left: {}", client, cause.toString());
      case DecoderException _, Http2Exception _ ->
          connection
              .load()
              .log(Drop.MALFORMED, connection.channel(), String.valueOf(cause.getMessage()));
      // Netty would go on, but it is for the process to decide whether it does.
      case OutOfMemoryError _ ->
          Thread.currentThread()
              .getUncaughtExceptionHandler()
              .uncaughtException(Thread.currentThread(), cause);
      default ->
          LOG.warn("closing the connection from {} after an unexpected error", client, cause);
    }
  }
}
