<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../api/client'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import PhoneLinks from '../phones/PhoneLinks.vue'
import { site } from '../system/site'
import { count } from '../words'
import type { Page } from './affairs'

// How an estate's households can be reached.
const props = defineProps<{ estate: Page['estate']; residents: Page['residents'] }>()
const homeList = '/homes?estate=' + props.estate.id
const hasCodes = computed(() => !site.value?.mini_program_unreleased || site.value.official_account)
const loadCard = () =>
  api.GET('/api/v1/staff/codes/{type}/{id}/card.pdf', {
    params: { path: { type: 'estate', id: props.estate.id } },
    parseAs: 'blob',
  })
</script>

<template>
  <section class="card" aria-label="居民">
    <h2><LineIcon name="users" />居民 <RouterLink :to="homeList">房屋名册</RouterLink></h2>
    <p class="headline"><BigFigure :value="residents.bound" :whole="estate.properties" unit="户房屋已绑定手机" /></p>
    <BarLine :whole="estate.properties" :parts="[{ value: residents.bound }]" />
    <ul class="lines">
      <li v-if="residents.bound < estate.properties">
        <span>{{ count(estate.properties - residents.bound) }} 户未绑定</span>
        <DownloadButton v-if="hasCodes" class="link" :name="estate.name + '二维码.pdf'" :load="loadCard">
          打印小区二维码
        </DownloadButton>
      </li>
      <li v-if="site && !site.mini_program_unreleased">
        <span title="住宅和商铺，不含车位、储藏室">{{ count(residents.by_phone) }} 户可以用手机参加</span>
        <PhoneLinks v-if="residents.offline" :estate-id="estate.id" />
      </li>
      <li v-if="residents.pending">
        <span class="amber">{{ count(residents.pending) }} 人待核对身份</span>
        <RouterLink :to="'/bindings?estate=' + estate.id">去核对</RouterLink>
      </li>
      <li v-if="residents.wrong_number">
        <span>{{ count(residents.wrong_number) }} 户号码有误</span>
        <RouterLink :to="homeList + '&only=wrong_number'">看名单</RouterLink>
      </li>
      <li v-if="residents.absent">
        <span>{{ count(residents.absent) }} 户出租或空置</span>
      </li>
    </ul>
  </section>
</template>
