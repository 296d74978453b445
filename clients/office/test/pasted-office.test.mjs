// What Word, WPS and Excel put on the clipboard beside the words that they show.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { loadTypeScript } from './load.mjs'

const { JSDOM } = createRequire(new URL('../../resident/', import.meta.url))('jsdom')
const { DOMParser, Node, NodeFilter } = new JSDOM().window
Object.assign(globalThis, { DOMParser, Node, NodeFilter })
const { readHtml, readPlainText } = await loadTypeScript('../src/notices/editor/pasted.ts')

/** Each case has the HTML, its lines without empty ones and rules, and what the clerk is told, if anything. */
function check(cases) {
  for (const [name, [html, lines, told = /^$/]] of Object.entries(cases)) {
    test(name, () => {
      const { text, notes } = readHtml(html)
      const shown = text.split('\n').filter((line) => line && !line.startsWith('|-'))
      assert.deepEqual(shown, lines)
      assert.match(notes.join(''), told)
    })
  }
}

const comments = `<div style='mso-element:\ncomment-list'><![if !supportAnnotations]><hr class=msocomoff><![endif]>
  <div style='mso-element:comment'><div id="_com_1" class=msocomtxt><p class=MsoCommentText>这个数先别公开
  <a href="#_msoanchor_1" class=msocomoff>[审1]</a></p></div></div></div>`
const item = (font, marker, words) => `<p style='mso-list:l0 level1 lfo1'><![if !supportLists]><span
  style='font-family:${font}'><span style='mso-list:\nIgnore'>${marker}<span
  style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp; </span></span></span><![endif]>${words}<o:p></o:p></p>`
const symbol = (font, letter) => `<span style='font-family:"${font}";mso-ascii-font-family:宋体'><span
  style='mso-char-type:symbol;mso-symbol-font-family:"${font}"'>${letter}</span></span>`
const hidden = (words) => `<span style='display:none;mso-hide:all'>${words}</span>`
const spill = (span, words = '') => `<td colspan=${span} style='height:14pt;mso-ignore:\n  colspan'>${words}`
const head = '<tr><td>房号<td>第一期<td>第二期'

check({
  "Word's comment goes, and the words that it is on stay": [
    `<p>每户<a style='mso-comment-reference:审_1'>三千元</a><span class=MsoCommentReference><a class=msocomanchor
    href="#_msocom_1">[审1]</a><span style='mso-special-character:comment'>&nbsp;</span></span>。</p>${comments}`,
    ['每户三千元。'],
    /^批注没有贴进来。$/,
  ],
  "so does Excel's": [
    `<table><tr><td>301<td>5<span class=msocomspan1><a class=msocomanch href="#_msocom_1">[1]</a></span></table>
    ${comments}`,
    ['|301|5|'],
    /^批注没有贴进来。$/,
  ],
  'text that only has the style of a comment stays': [
    '<p class=MsoCommentText>请<span class=MsoCommentReference>提前</span>储水。</p>',
    ['请提前储水。'],
  ],
  'tracked changes are accepted': [
    `<p>每户<span class=msoDel><del cite="mailto:a">五</del></span><del datetime="2030-01-03T09:00">四</del><span
    class=msoIns><ins cite="mailto:a">三</ins></span>千元。</p>${item('Symbol', '·', '<span class=msoDel>旧条款</span>')}`,
    ['每户三千元。'],
    /^修订时删除的文字没有贴进来。$/,
  ],
  'struck-out text goes, however it is struck': [
    `<style>.old{text-decoration:underline line-through}</style><p>每户<s>50</s><del>40</del><strike>45</strike><span
    class=old>60</span><span style="TEXT-DECORATION-LINE: line-through"><b>70</b></span>8\u03360\u033630元</p>
    ${item('Symbol', '·', '<s>旧条款</s>')}`,
    ['每户30元'],
    /^划掉的文字没有贴进来。$/,
  ],
  'struck-out cells keep their places, and their words that stand': [
    `<style>.et2{text-decoration:line-through}.font1{text-decoration:none}</style><table>${head}
    <tr><td>301<td class=et2>50<td class=et2><font>50</font><font class=font1>30</font></table>`,
    ['|房号|第一期|第二期|', '|301||30|'],
    /^划掉/,
  ],
  'superscripts and subscripts do not join their neighbours': [
    `<style>.font6{vertical-align:super}</style><p>10<sup>3</sup>，m<font class=font6>2</font>，10<span
    style="vertical-align: super"><span>－１２</span></span>，CO<sub>2</sub>，2<sup>n</sup>，10<sup>1.5</sup>，50<sup>注1</sup>元</p>`,
    ['10³，m²，10⁻¹²，CO₂，2^(n)，10^(1.5)，50^(注1)元'],
  ],
  'raised signs and indices that cannot be misread stay plain': [
    '<p>3<sup>#</sup>楼，条例<sup>[1]</sup>，PM<sub>2.5</sub>，5<sup>①</sup></p>',
    ['3#楼，条例[1]，PM2.5，5①'],
  ],
  'hidden text goes, however it is hidden': [
    `<style>p.draft, li.draft\n{display:none;}</style><p>甲${hidden('密')}<span style="DISPLAY: none !important">密</span>
    <span style="mso-hide:all">密</span><span hidden>密</span><span style="visibility:hidden">密</span></p>
    <p class=draft>密</p><ol><li style="display:none">密<li>乙</ol>`,
    ['甲', '1. 乙'],
    /^隐藏的文字没有贴进来。$/,
  ],
  'also in the cells of Word and WPS': [
    `<table><tr><td><p>301${hidden('密')}<td><p>5<span style="display:none">密</span><td style="visibility:hidden">密<td>6
    <tr><td>302${hidden('密')}<td>7<td>8<td>9</table>`,
    ['|301|5||6|', '|302|7|8|9|'],
    /^隐藏的文字没有贴进来。$/,
  ],
  'what Word hides only on the web stays, and a hidden empty line is not worth a note': [
    `<p>见第<span style='display:none;mso-hide:screen'>3</span>页</p><p>${hidden('&nbsp;')}</p>`,
    ['见第3页'],
  ],
  'the end of a cell that Excel cuts off stays, and its phonetic guide goes': [
    `<table><tr><td>1栋<td><ruby>更换<rt>genghuan</rt></ruby><font><span style='display:none'>水管</span></font></table>`,
    ['|1栋|更换水管|'],
    /^单元格里没显示全/,
  ],
  'hidden rows and columns go': [
    `<table><col><col width=0 span=2 style='display:none'><col><tr><td colspan=4>分摊表
    <tr><td>房号<td width=0>姓名<td width=0>电话<td>金额<tr><td>301<td>测试甲<td style='display:none'>19900000100<td>5
    <tr height=0 style='display:none'><td>302<td>测试乙<td>19900000101<td>6</table>`,
    ['分摊表', '|房号|金额|', '|301|5|'],
    /^表格里隐藏的行、列没有贴进来，请核对合计。$/,
  ],
  'a merged cell that begins in a hidden row keeps its other rows': [
    `<table><tr><td>日期<td>楼栋<td>费用<tr style='display:none'><td rowspan=3>1月6日<td>1栋<td rowspan=3>9万元
    <tr><td>2栋<tr><td>3栋<tr><td>1月7日<td>4栋<td>1万元</table>`,
    ['|日期|楼栋|费用|', '|1月6日|2栋|9万元（2行合一格）|', '|1月6日|3栋|（与上行合一格）|', '|1月7日|4栋|1万元|'],
    /隐藏的行、列/,
  ],
  'a hidden column that was not copied takes no other with it': [
    `<table><col><col style='display:none'><col><tr><td>301<td>5<tr><td>302<td>6</table>`,
    ['|301|5|', '|302|6|'],
  ],
  'text does not overflow out of a hidden column': [
    `<table><col><col style='display:none'><col>${head}<tr><td>301${spill(2, '密')}</table>`,
    ['|房号|第二期|', '|301||'],
    /隐藏的行、列/,
  ],
  "a web page's hidden cell under a merged one moves no value": [
    `<table><tr><td rowspan=2>1月6日<td>1栋<tr><td style="display:none"><td>2栋</table>`,
    ['|1月6日|1栋|', '|1月6日|2栋|'],
    /^合并的单元格已拆开，请核对。$/,
  ],
})

check({
  'ticks and boxes in Wingdings 2': [
    `<p>${symbol('Wingdings 2', 'R')}屋面防水 ${symbol('Wingdings\n2', '&pound;')}加装电梯 R£</p>`,
    ['☑屋面防水 ☐加装电梯 R£'],
  ],
  'the same letter is another sign in another font, also as a private code': [
    `<p>${symbol('Wingdings', 'þ¨ýüû\uf0fe\uf06fŒ')} ${symbol('Wingdings 2', 'PT\uf052\uf0a3j')}
    ${symbol('Symbol', '£\uf0a3 2.5´3 \uf0b1 F')} ${symbol('Webdings', 'a')}</p>`,
    ['☑☐☒√×☑☐❶ √☒☑☐① ≤≤ 2.5×3 ± Φ √'],
  ],
  'the nearest font decides, and Chinese is in none of them': [
    `<p style="font-family:宋体"><font face="Wingdings 2">R“同意”<font face="Calibri">R</font></font><span
    style='font-family:"Segoe UI Symbol",Symbol'>a☑</span></p>`,
    ['☑“同意”Ra☑'],
  ],
  "Excel names a cell's font in a class": [
    `<style>.xl65\n{font-family:"Wingdings 2", serif;}\n.font5\n{font-family:宋体;}</style>
    <table><tr><td>301<td class=xl65>R<tr><td>302<td class=xl65>£<font class=font5>A户型</font></table>`,
    ['|301|☑|', '|302|☐A户型|'],
  ],
  'a sign that we cannot tell becomes a blank': [
    `<p>${symbol('Wingdings', 'NM')}危险\uf04e</p>`,
    ['【请填写：符号】危险【请填写：符号】'],
    /^有的符号认不出来/,
  ],
  'a private code without its font is guessed aloud': ['<p>\uf052同意</p>', ['☑同意'], /推测/],
  "Word's bullets are bullets at every level": [
    item('Symbol', '·', '甲') +
      item('"Courier New"', 'o', '乙') +
      item('Wingdings', '§', '丙') +
      item('宋体', '§', '丁') +
      item('Wingdings', '\uf0d8', '戊') +
      item('Wingdings', 'N', '己') +
      item('Symbol', '<img src="file:///bullet.gif" alt="*">', '庚'),
    ['● 甲', '● 乙', '● 丙', '● 丁', '● 戊', '● 己', '● 庚'],
  ],
  'a column that Word numbers keeps its numbers': [
    `<table><tr><td>序号<td>项目<tr><td>${item('宋体', '1', '&nbsp;')}<td>屋面</table>`,
    ['|序号|项目|', '|1|屋面|'],
  ],
  'a marker that says something keeps it': [
    item('Wingdings', 'þ', '甲') +
      item('Wingdings', '¨', '乙') +
      item('Calibri', 'o.', '丙') +
      item('Symbol', '1.', '丁'),
    ['☑ 甲', '☐ 乙', 'o. 丙', '1. 丁'],
  ],
})

check({
  'text that overflows leaves the next cell empty': [
    `<table>${head}<tr><td>301${spill(2, '已交清')}<tr><td>302${spill(2, '已交5000元')}<tr><td>303<td>5<td>6</table>`,
    ['|房号|第一期|第二期|', '|301|已交清||', '|302|已交5000元||', '|303|5|6|'],
  ],
  'an overflowing head names only its own column': [
    `<table><tr><td>房号${spill(2, '第一期应交')}<tr><td>301<td>5<td>缓交<tr>${spill(2)}<td>免交</table>`,
    ['|房号|第一期应交||', '|301|5|缓交|', '|||免交|'],
  ],
  'an overflowing title and remark leave the table, and a long door stays in it': [
    `<table><tr>${spill(2, '1栋交款情况表')}<td>${head}<tr><td>301<td>5<td>6<tr>${spill(2, '1栋2单元302室')}<td>
    <tr>${spill(3, '多退少补。')}</table>`,
    ['1栋交款情况表', '|房号|第一期|第二期|', '|301|5|6|', '|1栋2单元302室|||', '多退少补。'],
  ],
  'the cells under a drawing are not merged either': [
    `<table>${head}<tr><td>301<td colspan=2 rowspan=2 style='mso-ignore:colspan-rowspan'>已交清<tr><td>302</table>`,
    ['|房号|第一期|第二期|', '|301|已交清||', '|302|||'],
  ],
  'text that is centred across cells is about each': [
    `<style>.xl65{text-align:center-across}</style>
    <table>${head}<tr><td>301<td class=xl65 colspan=2 style='mso-ignore:colspan'>免交</table>`,
    ['|房号|第一期|第二期|', '|301|免交|免交|'],
    /已拆开/,
  ],
})

test('plain text has private codes without their fonts', () => {
  const { text, notes } = readPlainText('\uf052屋面防水 \uf0a3加装电梯\n\uf06c 储水 R£')
  assert.equal(text, '☑屋面防水 ☐加装电梯\n● 储水 R£')
  assert.deepEqual(notes, ['勾、方框等符号是推测的，请和原文核对。'])
})

const spaces = (count) => `<span style='mso-spacerun:yes'>${'&nbsp;'.repeat(count - 1)} </span>`

check({
  "a link's address follows its words": [
    `<p>请到<a href="https://example.invalid/报名?a=1,2"><span>报名页</span></a>填写，或<a
    href="mailto:jw@example.invalid?subject=x">来信</a>。</p>`,
    ['请到报名页（https://example.invalid/%E6%8A%A5%E5%90%8D?a=1%2C2）填写，或来信（jw@example.invalid）。'],
    /链接的地址/,
  ],
  'an address is not written twice, and a place in the document is none': [
    `<p><a href="http://www.example.invalid/">www.example.invalid</a><a href="#_Toc1">，见下</a><a
    href="tel:12345">12345</a></p>`,
    ['www.example.invalid，见下12345'],
  ],
  'a link that no resident can open is told of': [
    '<p><a href="file:///C:/名单.xlsx">附件</a></p>',
    ['附件'],
    /不是完整的网址/,
  ],
  'underlined spaces are blanks, however they are underlined': [
    `<style>.font5{text-decoration:underline}</style><p>房号：<u><span>${spaces(4)}</span></u>姓名：<span
    style="text-decoration:underline">\u3000\u3000\u3000</span>电话：<font class=font5>${spaces(40)}</font></p>
    <p>签名：<span style='mso-tab-count:1 lined'>&nbsp;&nbsp;&nbsp; </span>每户<u>${spaces(2)}300${spaces(2)}</u>元</p>`,
    ['房号：____姓名：______电话：' + '_'.repeat(20), '签名：____每户__300__元'],
  ],
  'underlined words and empty paragraphs have no blanks': [
    '<p><u>10月1日\n    8 时</u>停水</p><p><u><span><o:p>&nbsp;</o:p></span></u></p>',
    ['10月1日 8 时停水'],
  ],
  'a ruled cell after a label, a ruled span and a field are blanks': [
    `<table><tr><td>姓名<td style='border:none;border-bottom:solid 1pt'><p>&nbsp;</p></table>
    <p>房号<span style="display:inline-block;width:6em;border-bottom:1px solid"></span>电话<input></p>`,
    ['|姓名|________|', '房号________电话________'],
  ],
  'room for writing stays without a line, and other spaces merge': [
    `<p>同意（${spaces(4)}）</p><p>姓名：${spaces(6)}电话：</p><p>2026年${spaces(4)}月${spaces(4)}日</p>
    <p>时间：${spaces(4)}10月1日</p>`,
    ['同意（　　）', '姓名：　　　电话：', '2026年　　月　　日', '时间： 10月1日'],
  ],
})
