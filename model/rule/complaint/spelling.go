package complaint

import "strings"

// respelling corrects the words of a danger that pinyin, handwriting and dictation often get wrong, and their
// traditional forms. A pair of equal words protects an ordinary phrase from a later pair: 突然气温 has no 然气.
var respelling = strings.NewReplacer(strings.Fields(`
	天然汽 天然气  天燃汽 天然气  天然器 天然气  天然氣 天然气  天然 天然
	虽然 虽然  居然 居然  仍然 仍然  依然 依然  突然 突然  竟然 竟然  果然 果然  当然 当然  不然 不然  自然 自然
	既然 既然  忽然 忽然  显然 显然  杨梅 杨梅  腊梅 腊梅  传媒 传媒  冷媒 冷媒  漏汽油 漏汽油  蒸汽 蒸汽

	媒气 煤气  媒汽 煤气  煤汽 煤气  煤器 煤气  梅气 煤气  枚气 煤气  眉气 煤气  谋气 煤气  某气味 煤气味  美气味 煤气味
	每气味 煤气味  mei气 煤气  煤qi 煤气  煤七味 煤气味  煤起味 煤气味  煤气位很 煤气味很  然气 燃气  燃汽 燃气  然汽 燃气
	染气味 燃气味  燃器味 燃气味  燃器管 燃气管  液化汽 液化气  夜化气 液化气  液话气 液化气  业化气 液化气  叶化气 液化气
	漏汽 漏气  露气了 漏气了  陋气 漏气  泻漏 泄漏  泻露 泄漏  卸漏 泄漏  汽味 气味

	著火 着火  着伙了 着火了  招火了 着火了  找火了 着火了  失伙 失火  火宰 火灾  火栽 火灾  冒咽 冒烟  浓咽 浓烟
	电剃 电梯  电悌 电梯  电涕 电梯  店梯 电梯  电提里 电梯里  电提困 电梯困  捆在电梯 困在电梯  电梯捆 电梯困
	陋电 漏电  漏店了 漏电了  露电了 漏电了  触店 触电  倒踏 倒塌  倒蹋 倒塌  坍踏 坍塌  垮踏 垮塌  跨塌 垮塌  踏方 塌方
	景盖 井盖  警盖 井盖  颈盖 井盖  井蓋 井盖

	氣 气  電 电  觸 触  煙 烟  災 灾  牆 墙  暈 晕
`)...)
