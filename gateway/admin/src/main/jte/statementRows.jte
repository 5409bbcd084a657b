@import java.time.Instant
@import java.util.List
@import tallygate.config.text.Messages
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.reconcile.imports.StatementPreview
@param PageContext context
@param Messages text
@param String title
@param List<StatementPreview.SampleRow> rows
@if(!rows.isEmpty())
  <section class="card" aria-label="${title}">
    <header><h2>${title}</h2></header>
    <div class="wide" tabindex="0" role="group" aria-label="${title}"><table>
      <thead><tr>
        @for(var key : List.of("transaction", "kind", "status", "order", "time"))<th scope="col">${text.get(key)}</th>@endfor
        <th scope="col" class="right">${text.get("amount")}</th>
      </tr></thead>
      <tbody>
      @for(var row : rows)
        <tr>
          <td><bdi>${context.truncate(row.transactionId(), 80)}</bdi></td>
          <td>${text.get("kind." + row.kind())}</td>
          <td><bdi>${context.truncate(row.status(), 80)}</bdi></td>
          <td><bdi>${context.truncate(row.orderId(), 80)}</bdi></td>
          <td>${context.time(Instant.parse(row.occurredAt()))}</td>
          <td class="right">${context.money(row.amountMinor(), row.currency())}</td>
        </tr>
      @endfor
      </tbody>
    </table></div>
  </section>
@endif
