// Prices a parcel. net/http and database/sql are at their defaults, but for the size of the pool.
package main

import (
	"database/sql"
	"fmt"
	"log"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	_ "github.com/lib/pq"
)

// fault is the rig's switch: a file with "error", or with a delay in milliseconds.
func fault() bool {
	text, _ := os.ReadFile(os.Getenv("FAULT"))
	millis, _ := strconv.Atoi(string(text))
	time.Sleep(time.Duration(millis) * time.Millisecond)
	return string(text) == "error"
}

func main() {
	db, err := sql.Open("postgres", os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	size, _ := strconv.Atoi(os.Getenv("DB_MAX_OPEN_CONNS"))
	db.SetMaxOpenConns(size)

	http.HandleFunc("/rates/", func(w http.ResponseWriter, r *http.Request) {
		var cents int
		zone := strings.TrimPrefix(r.URL.Path, "/rates/")
		if fault() || db.QueryRowContext(r.Context(), "select cents + work(30) from rates where zone = $1", zone).Scan(&cents) != nil {
			http.Error(w, "no rate", http.StatusInternalServerError)
			return
		}
		fmt.Fprintf(w, `{"cents": %d}`, cents)
	})
	log.Fatal(http.ListenAndServe(os.Getenv("LISTEN_ADDR"), nil))
}
