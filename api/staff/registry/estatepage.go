package registry

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/body/fundbody"
	"gongdi/api/body/outsidebody"
	staffvoting "gongdi/api/staff/voting"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/complaints"
	"gongdi/service/funds"
	"gongdi/service/registry"
	"gongdi/service/reporting"
)

// estatePage is the response for an estate's page: the estate with its votes, lifts, money, notices and cases.
type estatePage struct {
	Estate         registry.Estate                 `json:"estate"`
	Motions        []staffvoting.MotionBody        `json:"motions" doc:"the estate's motions: those under way first, then the newest; at most 200"`
	Lifts          []reporting.EstateLift          `json:"lifts"`
	Money          []reporting.EstateLedger        `json:"money"`
	Collections    []fundbody.CollectionBody       `json:"collections" doc:"the estate's collections (筹资), without drafts"`
	Notices        []estateNotice                  `json:"notices" doc:"the newest 200 notices addressed to the estate or a part of it"`
	Cases          []casebody.CaseBody             `json:"cases" doc:"the estate's open cases; at most 200"`
	Way            estateWay                       `json:"way"`
	OutsideRecords []outsidebody.OutsideRecordBody `json:"outside_records,omitempty"`
	LedgerCounts   funds.LedgerCounts              `json:"ledger_counts"`
	reporting.EstateRecords
	reporting.EstateMoney
}

type estateNotice struct {
	ID          string             `json:"id"`
	Title       string             `json:"title"`
	Status      model.NoticeStatus `json:"status" enum:"@notice_status"`
	PublishedAt *time.Time         `json:"published_at,omitempty"`
	EndsOn      quantity.Date      `json:"ends_on,omitempty" format:"date" doc:"the last day of a publicity period"`
	ResultOf    string             `json:"result_of,omitempty" doc:"the id of the vote whose result the notice announces"`
}

func (h *handlers) showEstatePage(ctx context.Context, in *api.IDPath) (*api.Body[estatePage], error) {
	found, _, err := h.Registry.FindEstates(ctx, api.Caller(ctx), registry.EstateFilter{ID: in.ID},
		registry.Page{Limit: 1})
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		return nil, fault.ErrNotFound
	}
	estate := found[0]
	at := &reporting.Estate{ID: estate.ID, AreaCode: estate.AreaCode}
	affairs, err := h.Reporting.ReadAffairs(ctx, at)
	if err != nil {
		return nil, err
	}
	body, now := estatePage{Estate: estate, Lifts: affairs.Lifts, Money: affairs.Money}, h.Reporting.Now()
	if body.Motions, err = staffvoting.NewMotionBodies(ctx, h.Voting, h.Reporting, affairs.Motions); err != nil {
		return nil, err
	}
	if body.Way, err = h.readEstateWay(ctx, in.ID); err != nil {
		return nil, err
	}
	if body.EstateRecords, err = h.Reporting.ReadRecords(ctx, at); err != nil {
		return nil, err
	}
	if body.EstateMoney, err = h.Reporting.ReadEstateMoney(ctx, in.ID); err != nil {
		return nil, err
	}
	if body.LedgerCounts, err = h.Funds.CountLedger(ctx, in.ID); err != nil {
		return nil, err
	}
	records, err := h.Reporting.ListOutsideRecords(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	body.OutsideRecords = outsidebody.List(records)
	for i := range affairs.Notices {
		n := &affairs.Notices[i]
		listed := estateNotice{ID: n.ID, Title: n.Title, Status: n.StatusAt(now), PublishedAt: n.PublishedAt,
			EndsOn: n.EndsOn}
		if n.AboutType == "motion" && n.Subject == "result" {
			listed.ResultOf = n.AboutID
		}
		body.Notices = append(body.Notices, listed)
	}
	collections, err := h.Collections.ListPublishedCollections(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	body.Collections = api.AllOf(collections, fundbody.NewCollectionBody).Items
	cases, _, err := h.Complaints.List(ctx, api.Caller(ctx),
		complaints.Filter{EstateID: in.ID, Open: true, Limit: reporting.MaxItemsOnEstatePage})
	if err != nil {
		return nil, err
	}
	body.Cases = api.AllOf(cases, casebody.ListedCase(now)).Items
	return api.Answer(body), nil
}
