import { LineChart } from 'echarts/charts'
import { GridComponent } from 'echarts/components'
import { init, use } from 'echarts/core'
import { SVGRenderer } from 'echarts/renderers'

use([LineChart, GridComponent, SVGRenderer])

/** Turnout by day, in per cent of the roll. Days that are still to come have no value. */
export interface Course {
  days: string[]
  heads: number[]
  area: number[]
  quorum: number
}

/** Draws a course against its quorum, and returns the function that removes the drawing. */
export function drawCourse(element: HTMLElement, course: Course): () => void {
  const colorOf = (token: string): string => getComputedStyle(element).getPropertyValue(token).trim()
  const axisLabel = { color: colorOf('--ink-2') }
  const chart = init(element, undefined, { renderer: 'svg' })
  const line = { type: 'line', silent: true, symbol: 'circle', symbolSize: 6, showAllSymbol: true }
  chart.setOption({
    animation: false,
    grid: { left: 44, right: 28, top: 10, bottom: 24 },
    xAxis: [
      { type: 'category', data: course.days, axisTick: { show: false }, axisLabel },
      { type: 'category', data: ['start', 'end'], boundaryGap: false, show: false }, // the quorum spans the width
    ],
    yAxis: { type: 'value', min: 0, max: 100, interval: 50, axisLabel: { ...axisLabel, formatter: '{value}%' } },
    series: [
      {
        ...line,
        data: [course.quorum, course.quorum],
        xAxisIndex: 1,
        symbol: 'none',
        lineStyle: { type: 'dashed', width: 1, color: colorOf('--ink') },
      },
      { ...line, data: course.area, color: '#82b2ae', symbol: 'rect', symbolSize: 9 },
      { ...line, data: course.heads, color: colorOf('--brand') },
    ],
  })
  const observer = new ResizeObserver(() => chart.resize())
  observer.observe(element)
  return () => {
    observer.disconnect()
    chart.dispose()
  }
}
