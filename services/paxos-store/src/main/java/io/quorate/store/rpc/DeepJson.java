package io.quorate.store.rpc;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import com.google.protobuf.util.JsonFormat;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.TxnRequest;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a transaction that is nested too deeply for the parser of Protocol Buffers, whose limit
 * cannot be raised. It takes the levels apart, and gives that parser one at a time.
 */
record DeepJson(JsonFormat.Parser parser) {

  /** That parser takes all JSON up to this depth. */
  static final int DEPTH_MIN = 100;

  /** The caller has limited the depth. */
  void merge(String object, TxnRequest.Builder txn) throws IOException {
    JsonReader reader = new JsonReader(new StringReader(object));
    reader.setNestingLimit(Integer.MAX_VALUE);
    try {
      merge(JsonParser.parseReader(reader).getAsJsonObject(), txn);
    } catch (JsonParseException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void merge(JsonObject json, TxnRequest.Builder txn) throws IOException {
    txn.addAllSuccess(takeOperations(json, "success"));
    txn.addAllFailure(takeOperations(json, "failure"));
    parser.merge(json.toString(), txn);
  }

  private List<RequestOp> takeOperations(JsonObject txn, String branch) throws IOException {
    List<RequestOp> operations = new ArrayList<>();
    if (txn.get(branch) instanceof JsonArray list) {
      txn.remove(branch);
      for (JsonElement each : list) {
        operations.add(operation(each));
      }
    }
    return operations;
  }

  private RequestOp operation(JsonElement json) throws IOException {
    RequestOp.Builder operation = RequestOp.newBuilder();
    for (String name : List.of("request_txn", "requestTxn")) {
      if (json instanceof JsonObject fields && fields.get(name) instanceof JsonObject nested) {
        fields.remove(name);
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        merge(nested, txn);
        operation.setRequestTxn(txn);
      }
    }
    parser.merge(json.toString(), operation);
    return operation.build();
  }
}
