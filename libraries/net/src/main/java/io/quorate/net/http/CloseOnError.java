package io.quorate.net.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a connection on which something has gone wrong. What a client can cause is no warning. */
final class CloseOnError extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Object client = context.channel().remoteAddress();
    if (cause instanceof IOException
        || cause instanceof DecoderException
        || cause instanceof Http2Exception) {
      LOG.debug("closing the connection from {}: {}", client, cause.toString());
    } else {
      LOG.warn("closing the connection from {} after an unexpected error", client, cause);
    }
    var _ = context.close();
  }
}
