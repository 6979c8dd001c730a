// net/http and database/sql at their defaults. The query has no context, so nothing cancels it.
package main

import (
	"database/sql"
	"log"
	"net/http"
	"time"

	_ "github.com/lib/pq"
)

func main() {
	db, err := sql.Open("postgres", "postgresql://shop@127.0.0.1:$(db)/postgres?sslmode=disable")
	if err != nil {
		log.Fatal(err)
	}
	http.HandleFunc("/", func(http.ResponseWriter, *http.Request) {
		time.Sleep(20 * time.Millisecond)
	})
	http.HandleFunc("/item", func(response http.ResponseWriter, _ *http.Request) {
		if _, err := db.Exec("SELECT pg_sleep(3)"); err != nil {
			log.Print(err)
			response.WriteHeader(http.StatusInternalServerError)
		}
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:$(app)", nil))
}
