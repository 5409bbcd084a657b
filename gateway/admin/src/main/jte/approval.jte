@import tallygate.gateway.admin.console.ApprovalPages
@import tallygate.gateway.admin.console.view.PageContext
@import tallygate.gateway.identity.Caller
@import tallygate.gateway.operations.Approval
@param PageContext context
@param Approval approval
@param Caller caller
@param boolean isOwn
@param boolean hasLostRight
!{var isOpen = approval.state() == Approval.State.OPEN && context.now().isBefore(approval.expiresAt());}
@template.layout(context = context, title = context.text("approval.approval-named", approval.id()), content = @`
<div class="lead"><div><p class="crumb"><a href="/approvals">${context.text("common.approvals")}</a></p><h1><bdi>${context.truncate(ApprovalPages.title(context, approval), 160)}</bdi></h1></div></div>
<div class="two"><section class="card" aria-labelledby="what"><header><h2 id="what">${context.text("approval.requested-action")}</h2></header><div class="in flow">
<p><bdi>${context.truncate(context.text(approval.effect()), 1000)}</bdi></p>
@if(!approval.tasks().isEmpty())<p class="small">@for(String task : approval.tasks())<a href="/tasks/${task}">${task}</a> @endfor</p>@endif
@if(approval.action().objectType().equals("task"))<p><a href="/tasks/${approval.action().objectId()}/order?current=true">${context.text("order.open")}</a></p>@endif
@if(ApprovalPages.objectPage(approval).isPresent())<p><a href="${ApprovalPages.objectPage(approval).get()}">${context.label("object", approval.action().objectType())} <bdi>${context.shortened(approval.action().objectId())}</bdi></a></p>@endif
@if(isOpen && approval.action().name().equals("payload-edit") && context.may("payload"))<p><a href="/approvals/${approval.id()}/content">${context.text("approval.compare-payloads")}</a></p>@endif
<dl class="facts"><dt>${context.text("common.requested-by")}</dt><dd>${context.truncate(approval.request().by(), 64)}, ${context.time(approval.request().at())}</dd><dt>${context.text("common.reason")}</dt><dd><bdi>${context.truncate(approval.request().reason(), 1000)}</bdi></dd><dt>${context.text("approval.decided")}</dt><dd>@if(approval.decided().isPresent())${context.truncate(approval.decided().get().by(), 64)}, ${context.time(approval.decided().get().at())}@elseif(isOpen)${context.text("approval.not-yet")}@else–@endif</dd>@if(!approval.note().isEmpty())<dt>${context.text("common.note")}</dt><dd><bdi>${approval.note().equals(Approval.SWITCHED_OFF) ? context.text("approval.note-switched-off") : context.truncate(approval.note(), 1000)}</bdi></dd>@endif@if(isOpen)<dt>${context.text("common.expires")}</dt><dd>${context.time(approval.expiresAt())}, <span class="faint">${context.ago(approval.expiresAt())}</span></dd>@endif</dl>
</div></section>
<aside class="card" aria-label="${context.text("approval.decision")}"><div class="in flow"><h2>${context.text("approval.decision")}</h2>
@if(!isOpen)<p class="soft">${approval.state() == Approval.State.DONE ? context.text("approval.approved-executed") : approval.isWithdrawn() ? context.text("approval.withdrawn") : approval.state() == Approval.State.REFUSED ? context.text("approval.declined") : approval.state() == Approval.State.OVERTAKEN ? context.text("approval.not-executed-object-changed") : context.text("approval.expired")}</p>
@elseif(!approval.mayDecline(caller::may))<p class="soft">${context.text("approval.role-cannot-approve-requests")}</p>
@else
@if(hasLostRight)<p class="say wait">${context.text("error.requester-lost-right", approval.request().by())}</p>
@elseif(isOwn)<p class="say wait">${context.text("approval.another-user-must-approve")}</p><p class="soft small">${context.text("approval.working-alone")}</p>
@elseif(!approval.mayApprove(caller::may))<p class="soft">${context.text("approval.role-cannot-approve-requests")}</p>
@else<form class="flow" method="post" action="/approvals/${approval.id()}/agree">@template.formFields(context)<label><span>${context.text("common.note")}</span><input class="full" name="reason" maxlength="1000"></label><p class="line end"><button class="main">${context.text("approval.approve-execute")}</button></p></form>@endif
<form class="line end" method="post" action="/approvals/${approval.id()}/refuse">@template.formFields(context)<button class="stop">${approval.request().by().equals(caller.name()) ? context.text("approval.withdraw") : context.text("approval.decline")}</button></form>
@endif
</div></aside></div>
`)
