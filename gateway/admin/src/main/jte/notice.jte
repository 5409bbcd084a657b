@import tallygate.gateway.admin.console.view.PageContext
@param PageContext context
@if(context.notice().isPresent())!{var notice = context.notice().get();}<p id="notice" class="say ${notice.isDone() ? "good" : "wait"}" role="${notice.isDone() ? "status" : "alert"}" data-address="${context.address()}"><bdi>${context.truncate(context.text(notice.text()), 700)}</bdi></p>@endif
