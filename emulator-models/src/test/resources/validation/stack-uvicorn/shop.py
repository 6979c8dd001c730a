"""FastAPI's async routes and SQLAlchemy's pool at their defaults."""
import asyncio

from fastapi import FastAPI
from sqlalchemy import text
from sqlalchemy.ext.asyncio import create_async_engine

app = FastAPI()
engine = create_async_engine("postgresql+asyncpg://shop@127.0.0.1:$(db)/postgres")


@app.get("/")
async def home():
    await asyncio.sleep(0.02)


@app.get("/item")
async def item():
    async with engine.connect() as connection:
        await connection.execute(text("SELECT pg_sleep(0.5)"))
