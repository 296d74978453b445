import { BarChart } from 'echarts/charts'
import { GridComponent, TooltipComponent } from 'echarts/components'
import { init, use } from 'echarts/core'
import { SVGRenderer } from 'echarts/renderers'

use([BarChart, GridComponent, TooltipComponent, SVGRenderer])

/** Draws one value a day and gives what ends the drawing. */
export function drawBars(element: HTMLElement, days: string[], values: number[]): () => void {
  const look = getComputedStyle(document.documentElement)
  const chart = init(element, undefined, { renderer: 'svg' })
  chart.setOption({
    animation: false,
    grid: { left: 0, right: 0, top: 8, bottom: 22 },
    tooltip: { trigger: 'axis', formatter: ([bar]: { name: string; value: number }[]) => `${bar!.name}　${bar!.value} 户次` },
    xAxis: { type: 'category', data: days, axisTick: { show: false }, axisLabel: { color: look.getPropertyValue('--ink-2'), interval: days.length - 2, showMinLabel: true, showMaxLabel: true, alignMinLabel: 'left', alignMaxLabel: 'right' } },
    yAxis: { type: 'value', show: false },
    series: [{ type: 'bar', data: values, itemStyle: { color: look.getPropertyValue('--brand') }, barCategoryGap: '15%' }],
  })
  const resize = () => chart.resize()
  addEventListener('resize', resize)
  return () => {
    removeEventListener('resize', resize)
    chart.dispose()
  }
}
