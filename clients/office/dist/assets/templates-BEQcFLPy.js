import{V as l}from"./index-Bf6vHd77.js";const k={blank:"空白",scheme:"方案公示",result:"结果公示",water:"停水",power:"停电",works:"施工",meeting:"会议"},h=({audience:n,from:t,until:a})=>({place:n.label,from:t,until:a}),e=n=>`【请填写：${n}】`,m=n=>[...new Set(n.match(/【请(填写|选择)：[^【】\n]*】/g))],c=({from:n,until:t})=>n&&t?`${l(n)}至${l(t)}`:"【请选择：开始时间和结束时间】",r=({from:n,until:t})=>n&&t?`${l(n)} 至 ${l(t).replace(/^\d+年/,"")}`:c({});function d(n){const t=n.place||"【请选择：发布范围】",a=c(n),i="各位居民：",s=`咨询电话：${n.telephone||e("联系电话")}`,o="由此带来不便，敬请谅解。";return{scheme:{kind:"publicity",subject:"renovation_scheme",title:`${t}改造方案公示`,paragraphs:[`为广泛听取居民意见，现将${t}改造方案予以公示。`,`改造内容：${e("改造的项目和数量")}`,`投资估算：${e("金额和资金来源")}`,`计划工期：${e("开工和完工日期")}`,s]},result:{kind:"publicity",subject:"result",title:`${t}表决结果公示`,paragraphs:[`${t}的表决已经结束，现将结果公示如下。`,`表决事项：${e("表决的事项")}`,`表决时间：${e("起止日期")}`,`参与情况：${e("应参与、实际参与的户数和面积")}`,`表决结果：${e("同意、不同意、弃权的户数和面积，是否通过")}`,s]},water:{kind:"outage",title:"停水通知",paragraphs:[i,`因${e("停水原因")}，需暂停供水，现将有关事项通知如下。`,`停水时间：${a}
停水范围：${t}`,"请提前储水，停水期间关好水龙头和热水器。恢复供水初期，水可能短时浑浊，请放清后再用。",o,s]},power:{kind:"outage",title:"停电通知",paragraphs:[i,`因${e("停电原因")}，需暂停供电，现将有关事项通知如下。`,`停电时间：${a}
停电范围：${t}`,"请提前关闭电器，临近停电时不要乘坐电梯。家中使用制氧机等医疗设备的，请提前与社区联系。",o,s]},works:{kind:"works",title:"施工通知",paragraphs:[i,"现将施工安排通知如下。",`施工内容：${e("施工内容和部位")}
施工时间：${a}
施工单位：${e("施工单位")}`,"请提前移走施工区域内的车辆和物品。施工期间请按现场指引绕行，照看好老人和儿童，不要进入围挡。",o,s]},meeting:{kind:"meeting",title:`${t}居民会议通知`,paragraphs:[i,"为听取居民意见，定于近期召开居民会议，现将有关事项通知如下。",`会议时间：${a}
会议地点：${e("会议地点")}
会议议题：${e("会议议题")}`,"请各户安排人员准时参加。不能到会的，可事先向社区反映意见。",s]}}}function b(n,t){if(n==="blank")return{kind:"announcement",subject:void 0,title:"",body:""};const{kind:a,subject:i,title:s,paragraphs:o}=d(t)[n];return{kind:a,subject:i,title:s,body:o.join(`

`)}}const $=n=>Object.values(d(n)).flatMap(t=>[t.title,...t.paragraphs].join(`
`).split(`
`));function j(n,t,a){const i=$(t),s=$(a);return n.split(`
`).map(p=>s[i.indexOf(p)]??p).join(`
`).split(c(t)).join(c(a)).split(r(t)).join(r(a))}export{k as P,b as a,h as f,m as l,j as u};
