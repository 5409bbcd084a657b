@import tallygate.gateway.admin.api.TaskView
@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@param TaskView task
<section class="card" aria-label="${context.text("ledger.correct")}"><details class="note"><summary>${context.text("ledger.correct")}</summary>
<form class="flow" method="post" action="/tasks/${task.id()}/assign-order">
<input type="hidden" name="form" value="${context.formToken()}"><input type="hidden" name="back" value="/tasks/${task.id()}">
<label><span>${context.text("ledger.order")}</span><input class="full" name="orderId" required maxlength="255"></label>
<label><span>${context.text("ledger.assign-reason")}</span><input class="full" name="reason" required maxlength="1000"></label>
<p class="line"><button>${context.text("ledger.assign")}</button><span class="small soft">${context.text("ledger.assign-hint")}</span></p>
</form>
<form class="flow" method="post" action="/tasks/${task.id()}/void">
<input type="hidden" name="form" value="${context.formToken()}"><input type="hidden" name="back" value="/tasks/${task.id()}">
<label><span>${context.text("ledger.void-reason")}</span><input class="full" name="reason" required maxlength="1000"></label>
<p class="line"><button class="stop">${context.text("ledger.void")}</button><span class="small soft">${context.text("ledger.void-hint")}</span></p>
</form>
</details></section>
