import os

ALLOWED_HOSTS = ["*"]
ROOT_URLCONF = "views"
MIDDLEWARE = ["views.traced", "views.fault"]
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "HOST": os.environ["DB_HOST"],
                         "NAME": os.environ["DB_NAME"], "USER": os.environ["DB_USER"],
                         "CONN_MAX_AGE": int(os.environ["DB_CONN_MAX_AGE"])}}
CACHES = {"default": {"BACKEND": "django.core.cache.backends.redis.RedisCache", "LOCATION": os.environ["REDIS_URL"]}}
