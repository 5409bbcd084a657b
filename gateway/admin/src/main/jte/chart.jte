@import tallygate.gateway.admin.console.view.DayChart
@param DayChart chart
<div class="chart"><svg role="img" aria-label="${chart.title()}">
@for(var tick : chart.valueTicks())<line class="${tick.isZero() ? "zero" : null}" x1="0" x2="100%" y1="${tick.at()}" y2="${tick.at()}"></line><text class="value" x="-8" y="${tick.at()}">${tick.text()}</text>@endfor
@for(var bar : chart.bars())<rect class="${bar.style()}" x="${bar.x()}" y="${bar.y()}" width="${bar.width()}" height="${bar.height()}"><title>${bar.text()}</title></rect>@endfor
@for(var tick : chart.dayTicks())<text class="day" x="${tick.at()}" y="100%" dy="18">${tick.text()}</text>@endfor
</svg></div>
