-- money.mjs
create table wallets (id int primary key, balance int not null);
create table withdrawals (id serial primary key, wallet_id int not null references wallets, amount int not null);
create table store_credits (owner text primary key, balance int not null);
create table gift_cards (code text primary key, balance int not null);
create table loyalty_accounts (member text primary key, points int not null);
create table budgets (id int primary key, cap int not null);
create table expenses (id serial primary key, budget_id int not null references budgets, amount int not null);
create table sellers (name text primary key, earnings int not null);
create table payouts (id serial primary key, seller text not null, key text not null, amount int not null, unique (seller, key));
create table bank_accounts (id int primary key, balance int not null);
insert into wallets values (1, 100);
insert into store_credits values ('ann', 100), ('bob', 100);
insert into gift_cards values ('BIRTHDAY', 0);
insert into loyalty_accounts values ('ann', 0);
insert into budgets values (1, 100);
insert into sellers values ('ann', 500), ('bob', 500);
insert into bank_accounts values (1, 100), (2, 100);

-- billing.mjs
create table invoices (id serial primary key, number int not null, total int not null, created_at timestamptz not null default now());
create table receipts (id serial primary key, number int not null, total int not null, created_at timestamptz not null default now());
create table subscriptions (id int primary key, status text not null);
create table subscription_outbox (id serial primary key, topic text not null, payload jsonb not null);
create table donations (id serial primary key, donor text not null, key text not null, amount int not null, charge_id text not null, unique (donor, key));
create table bills (id int primary key, amount int not null, status text not null, charge_id text);
create table quotes (id int primary key, email text not null, status text not null);
create table customer_plans (customer text primary key, plan text not null, sequence int not null);
create table billing_events (id text primary key, received_at timestamptz not null default now());
insert into subscriptions values (1, 'active');
insert into bills values (1, 4200, 'open', null);
insert into quotes values (1, 'buyer@example.org', 'draft');

-- scheduling.mjs
create table shift_staff (shift_id int, doctor text, on_call boolean not null, primary key (shift_id, doctor));
create table room_bookings (id serial primary key, room_id int not null, starts timestamptz not null, ends timestamptz not null, owner text not null);
create table desk_reservations (id serial primary key, desk_id int not null, day date not null, owner text not null, unique (desk_id, day));
create table jobs (id int primary key, task text not null, worker text, leased_until timestamptz);
insert into shift_staff values (1, 'ann', true), (1, 'bob', true);
insert into jobs (id, task) values (1, 'resize'), (2, 'transcode');

-- accounts.mjs
create table profiles (name text primary key, preferences jsonb not null default '{}');
create table dashboards (id int primary key, owner text not null, settings jsonb not null default '{}');
create table members (id serial primary key, email text not null unique);
create table member_outbox (id serial primary key, topic text not null, payload jsonb not null);
create table teams (id int primary key);
create table team_admins (team_id int references teams, name text, primary key (team_id, name));
create table workspaces (slug text primary key, owner text not null, ready boolean not null default false);
create table channels (workspace text references workspaces, name text, primary key (workspace, name));
insert into profiles (name) values ('ann'), ('bob');
insert into dashboards (id, owner) values (1, 'ann');
insert into teams values (1);
insert into team_admins values (1, 'ann'), (1, 'bob');

-- content.mjs
create table wiki_pages (slug text primary key, text text not null, version int not null);
create table documents (id int primary key, text text not null, version int not null);
create table threads (id int primary key, comment_count int not null);
create table comments (id int primary key, thread_id int not null references threads, deleted boolean not null default false);
create table reviewers (pull_request int, name text, primary key (pull_request, name));
create table photos (id int primary key, like_count int not null);
create table photo_likes (photo_id int references photos, name text, primary key (photo_id, name));
create table labels (id serial primary key, name text not null unique);
create table contracts (id int primary key, terms text not null);
create table contract_audit (id serial primary key, contract_id int not null references contracts, terms text not null, actor text not null);
insert into wiki_pages values ('home', 'Welcome', 1);
insert into documents values (1, 'Outline', 1);
insert into threads values (1, 2);
insert into comments (id, thread_id) values (1, 1), (2, 1);
insert into photos values (1, 0);
insert into contracts values (1, 'net 14');

-- shop.mjs
create table products (id int primary key, name text not null, price int not null);
create table menus (id int primary key, dishes text[] not null, revision int not null);
create table coupons (code text primary key, remaining int not null);
create table redemptions (id serial primary key, code text not null references coupons, name text not null);
create table auctions (id int primary key, price int not null, bids jsonb not null default '[]');
create table warehouses (id int primary key, stock int not null);
insert into products values (1, 'lamp', 30);
insert into menus values (1, '{soup}', 1);
insert into coupons values ('WELCOME', 1);
insert into auctions (id, price) values (1, 10);
insert into warehouses values (1, 50), (2, 50);

-- operations.mjs
create table parcels (id int primary key, status text not null);
create table sales (id serial primary key, amount int not null);
create table sales_reports (id int primary key, total int not null);
create table contacts (id serial primary key, email text not null unique);
create table product_returns (id int primary key, state text not null);
create table return_history (id serial primary key, return_id int not null references product_returns, state text not null, actor text not null);
insert into parcels values (1, 'shipped');
insert into sales (amount) values (30), (12);
insert into sales_reports values (1, 0);
insert into product_returns values (1, 'requested');
