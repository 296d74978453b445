FROM golang:1.26-bookworm AS build
# On the mainland: --build-arg GOPROXY=… with a mirror of the Go modules.
ARG GOPROXY
ARG COMMIT
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN CGO_ENABLED=0 go build -tags nomsgpack -trimpath -ldflags="-s -w -X gongdi/api/server.commit=$COMMIT" -o /gongdi . \
  && mkdir -p /empty && deploy/package/notices > /THIRD-PARTY-NOTICES.txt

FROM scratch
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /gongdi /THIRD-PARTY-NOTICES.txt /
COPY --from=build --chown=65532:65532 /empty /data
COPY --from=build --chown=65532:65532 /empty /var/lib/gongdi
COPY --from=build --chown=65532:65532 /empty /var/log/gongdi
COPY --from=build --chown=65532:65532 /empty /tmp
USER 65532:65532
WORKDIR /
ENV GONGDI_LISTEN=0.0.0.0:8080
EXPOSE 8080
# .env.example keeps the data in /var/lib/gongdi; the program's defaults keep it in /data.
VOLUME ["/var/lib/gongdi", "/data"]
ENTRYPOINT ["/gongdi"]
CMD ["serve"]
