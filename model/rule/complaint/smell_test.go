package complaint_test

import (
	"strings"
	"testing"
)

// The sentences are model-labelled.

func TestASmellOfDrainsOrRubbishIsNeitherGasNorFire(t *testing.T) {
	for category, texts := range map[string]string{
		"water_drain_works": `一单元下水道堵了，楼道里有味道 下水道堵了，楼道里一股臭味 楼道里有味道，是厕所堵了 地漏返味，厨房里很难闻
			二单元排污管堵了，整个楼道都是味儿 化粪池满了，楼道里臭得很 马桶堵了，过道里都是臭味 楼道下水管堵了，气味刺鼻
			污水井堵了，单元门口臭气熏天 下水道有股臭鸡蛋味 下水道堵了，楼道里一股臭鸡蛋味 厕所反味，闻着像臭鸡蛋 化粪池沼气味很重
			厨房下水堵了，味道大，熏得头晕 燃气管旁边的下水道堵了，有臭味 下水管堵住了，楼梯间有气味 楼道里下水道堵了
			地下室积水发臭，楼道里能闻到 改造以后下水道堵了，楼道里有味道 走廊的排水管堵起了，好大的味`,
		"environment": `楼道里堆了垃圾，味道很大 垃圾桶好几天没倒，楼道里有异味 公厕没人打扫，气味熏人 楼道有死老鼠，味道刺鼻
			邻居养狗，楼道里尿骚味很重 垃圾房的臭味飘到楼道，闻着恶心 一楼泔水桶发臭，走廊都是味 垃圾几天没清，一股臭鸡蛋味`,
		"noise_business": `楼下烧烤店的糊味飘上来，还有烟 隔壁炒菜烧糊了，楼道里有焦味 烟道串味，家里全是油烟味`,
	} {
		for text := range strings.FieldsSeq(texts) {
			if first, right := (labelled{text: text, categories: category}).judge(); !right || first.Danger != "" {
				t.Errorf("%s: got %+v", text, first)
			}
		}
	}
}

func TestASmellOfGasOrBurningIsADanger(t *testing.T) {
	for kind, texts := range map[string]string{
		"gas": `我家厨房有煤气味 楼道里有煤气味 下水道堵了，楼道里还有煤气味 下水道里有很重的煤气味 垃圾房旁边闻到天然气的味道
			楼道里一股臭鸡蛋味 厕所里有液化气味 不是下水道的味，像是煤气 厨房有股臭鸡蛋味，下水道是通的 屋里有沼气味
			卫生间有燃气的味道，不是下水道返味 下水道堵了，燃气灶那里也有股臭鸡蛋味 不是垃圾，是一股臭鸡蛋味`,
		"fire": `楼道里有烧焦的味道 楼道里有股糊味 家里有股烧塑料的味道 闻到一股焦糊味，不知道哪来的 垃圾桶冒烟了，有烧焦味
			楼道有股胶皮烧着的味 不知道哪里有东西烧糊了的味道 楼道里有股烧东西的味道 单元里有焦臭味 下水道堵了，楼道里还有烧焦味`,
		"electric": `电表箱有焦味 插座那里一股糊味`,
	} {
		for text := range strings.FieldsSeq(texts) {
			if first, _ := (labelled{text: text}).judge(); first.Danger != kind {
				t.Errorf("%s: got %+v, want %s", text, first, kind)
			}
		}
	}
}

func TestABlockedStairwayIsStillAMatterOfFireSafety(t *testing.T) {
	for _, text := range []string{"楼道被杂物堵了", "楼道里堆满东西，堵得走不了路", "楼梯口堵得过不了人"} {
		if first, right := (labelled{text: text, categories: "fire"}).judge(); !right {
			t.Errorf("%s: got %+v", text, first)
		}
	}
}

func TestSomebodyWhoDumpsAgainHasNotCollapsed(t *testing.T) {
	for text, isDanger := range map[string]bool{
		"楼道的垃圾才扫干净，楼上姓马的今天早上他又倒了。": false, "我门口还有一堆，我儿子看见他又倒了": false, "脏水刚冲完，她又倒了": false,
		"我爸刚扶起来，他又倒了": true, "楼道有垃圾，老人下楼摔倒了": true, "老伴去丢垃圾，他又倒了，没反应了": true,
	} {
		if first, _ := (labelled{text: text}).judge(); (first.Danger != "") != isDanger {
			t.Errorf("%s: got %+v", text, first)
		}
	}
}
