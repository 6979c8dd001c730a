"""Django at its defaults: each request that needs the database connects to it."""
import time

from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connection
from django.http import HttpResponse
from django.urls import path

settings.configure(
    ALLOWED_HOSTS=["localhost"], ROOT_URLCONF=__name__, SECRET_KEY="unused",
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "HOST": "127.0.0.1", "PORT": "$(db)",
                           "NAME": "postgres", "USER": "shop"}})


def home(request):
    time.sleep(0.02)
    return HttpResponse()


def item(request):
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_sleep(0.2)")
    return HttpResponse()


urlpatterns = [path("", home), path("item", item)]
application = get_wsgi_application()
