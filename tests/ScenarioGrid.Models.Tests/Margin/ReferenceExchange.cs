using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models.Margin;

namespace ScenarioGrid.Models.Tests.Margin;

/// <summary>
/// A slow exchange that keeps each account's positions and cash and applies the documented rules one position at a
/// time. Like <see cref="MarginRig"/>, it fills orders at the next price less slippage. It has no funding, gas or
/// margin calls. Each market is its own price factor.
/// </summary>
internal sealed class ReferenceExchange
{
    private readonly PerpetualMargin.Parameters _p;
    private readonly double _depth;
    private readonly double _slippage;
    private readonly Account[] _accounts;
    private readonly Account _vault;
    private readonly double[] _unlistedSizes;
    private double[] _prices;

    public ReferenceExchange(PerpetualMargin.Parameters p, double depth, double slippage)
    {
        var book = p.Positions!;
        _p = p;
        _depth = depth;
        _slippage = slippage;
        _prices = [.. book.Markets.Select(market => market.MarkPrice)];
        _accounts = [.. book.Accounts.OrderBy(a => a.Equity / a.Positions.Sum(book.GetValue)).Select(CreateAccount)];
        _vault = new Account { Cash = p.Backstop.InitialBackstop };
        _vault.Positions.AddRange(_prices.Select((_, market) => new Position(_vault, market, EntryPrice: 0, Rate: 1)));
        _unlistedSizes = [.. _prices.Select((_, market) => -Find(market).Sum(position => position.Size))];
        InsuranceFund = p.InitialInsuranceFund;
    }

    public double InsuranceFund { get; private set; }

    public double BadDebt { get; private set; }

    public double Liquidated { get; private set; }

    public double Takeovers { get; private set; }

    public double AdlNotional { get; private set; }

    public double VaultDeleveraged { get; private set; }

    public double SocialisedLoss { get; private set; }

    public double VaultExposure => _vault.Positions.Sum(Value);

    public double VaultEquity => Math.Max(Equity(_vault), 0);

    /// <summary>The equity of every account, in ascending order.</summary>
    public IEnumerable<double> Equities => _accounts.Select(Equity).Order();

    private bool IsVaultExhausted => VaultEquity <= 1e-9 * _p.Backstop.InitialBackstop;

    public void Step(double[] prices, double seconds)
    {
        _prices = prices;
        FillVaultOrders();
        PayLoss(_accounts.SelectMany(account => account.Positions).Sum(FillOrder));
        foreach (var position in _vault.Positions.Where(position => IsVaultExhausted && position.Size != 0))
        {
            VaultDeleveraged += Deleverage([(position, Math.Abs(position.Size))]);
        }

        var freeFunds = InsuranceFund + VaultEquity;
        var healths = _accounts.ToDictionary(account => account, account => Equity(account) / Maintenance(account));
        var orders = new Dictionary<(int Market, int Side), double>();
        for (var market = 0; market < prices.Length; market++)
        {
            orders[(market, 1)] = Liquidate(market, side: 1, healths, ref freeFunds);
            orders[(market, -1)] = Liquidate(market, side: -1, healths, ref freeFunds);
        }

        foreach (var position in _vault.Positions.Where(position => position.Size != 0))
        {
            var depth = Capacity(position.Market, position.Side, _p.Backstop.BackstopMaxSlippage);
            var unwound = Math.Abs(position.Size) * (1 - Math.Exp(-seconds / _p.Backstop.BackstopUnwindTime));
            position.Order = position.Side * Math.Clamp(depth - orders[(position.Market, position.Side)], 0, unwound);
        }
    }

    private Account CreateAccount(MarginAccount stated)
    {
        var book = _p.Positions!;
        var account = new Account { Cash = stated.Equity };
        foreach (var held in stated.Positions)
        {
            var value = book.GetValue(held);
            var flatRate = _p.InitialMargin * _p.MaintenanceFraction;
            var rate = book.HasTiers ? book.Markets[held.Market].GetMaintenanceMargin(value) / value : flatRate;
            account.Positions.Add(new Position(account, held.Market, held.EntryPrice, rate));
            account.Positions[^1].Trade(-held.Size, _prices[held.Market]);
        }

        return account;
    }

    private IEnumerable<Position> Find(int market) =>
        _accounts.SelectMany(account => account.Positions).Where(position => position.Market == market);

    private double Price(Position position) => _prices[position.Market];

    private double Value(Position position) => Math.Abs(position.Size) * Price(position);

    private double Equity(Account account) => account.Cash + account.Positions.Sum(held => held.Size * Price(held));

    private double Maintenance(Account account) => account.Positions.Sum(held => held.Rate * Value(held));

    /// <summary>Returns the price at which a position has lost its share of its account's equity.</summary>
    private double BankruptcyPrice(Position position) =>
        Price(position) * (1 - position.Side * position.Rate * Equity(position.Owner) / Maintenance(position.Owner));

    private double FillPrice(Position position) => Price(position) * (1 - Math.Sign(position.Order) * _slippage);

    /// <summary>Returns the tokens that move a constant-product pool by a share of the price.</summary>
    private double Capacity(int market, int side, double move) =>
        _depth / _prices[market] * Math.Abs(1 / Math.Sqrt(1 - side * move) - 1);

    private void FillVaultOrders()
    {
        var traded = _vault.Positions.Sum(position => Math.Abs(position.Order) * Price(position));
        var share = traded < VaultExposure ? traded / VaultExposure : 1;
        foreach (var position in _vault.Positions)
        {
            position.Trade(position.Order, FillPrice(position));
            position.Order = 0;
        }

        var loss = share * Math.Max(-Equity(_vault), 0);
        _vault.Cash += loss;
        PayLoss(loss);
    }

    /// <summary>Fills a position's order and returns the loss in excess of the closed part's margin.</summary>
    private double FillOrder(Position position)
    {
        if (Math.Abs(position.Order) < 1e-9)
        {
            position.Order = 0;
            return 0;
        }

        var price = FillPrice(position);
        var value = Math.Abs(position.Order) * price;
        var equity = position.Order * (price - BankruptcyPrice(position));
        var fee = Math.Clamp(equity, 0, _p.LiquidationFee * value);
        var loss = Math.Max(-equity, 0);
        position.Trade(position.Order, price);
        position.Owner.Cash += loss - fee;
        position.Order = 0;
        InsuranceFund += fee;
        Liquidated += value;
        return loss;
    }

    private void PayLoss(double loss)
    {
        BadDebt += loss;
        var byFund = Math.Min(loss, InsuranceFund);
        var byVault = Math.Min(loss - byFund, VaultEquity);
        InsuranceFund -= byFund;
        _vault.Cash -= byVault;

        double Gain(Account a) => a.Positions.Sum(position => position.Size * (Price(position) - position.EntryPrice));
        double Profit(Account a) => Math.Max(Math.Min(Gain(a), Equity(a)), 0);
        var profits = _accounts.Sum(Profit);
        var socialised = Math.Min(loss - byFund - byVault, profits);
        foreach (var account in _accounts.Where(_ => socialised > 0))
        {
            account.Cash -= Profit(account) * socialised / profits;
        }

        SocialisedLoss += socialised;
    }

    private double Liquidate(int market, int side, Dictionary<Account, double> healths, ref double freeFunds)
    {
        var orders = 0.0;
        var bankrupt = new List<(Position Position, double Tokens)>();
        var stranded = new List<(Position Position, double Tokens)>();
        foreach (var position in Find(market).Where(held => side * held.Size > 1e-9 && healths[held.Owner] < 1))
        {
            var held = Math.Abs(position.Size);
            var health = healths[position.Owner];
            var needed = held * Math.Min(1 - health / _p.RestoredMargin, 1);
            var deficitPerToken = Math.Max(-health, 0) * position.Rate * Price(position);
            var covered = deficitPerToken > 0 ? Math.Min(needed, freeFunds / deficitPerToken) : needed;
            var capacity = Capacity(market, side, _p.FillSpread * position.Rate * Math.Min(1 - health, 1));
            var ordered = Math.Clamp(capacity - orders, 0, covered);
            position.Order = side * ordered;
            orders += ordered;
            freeFunds = Math.Max(freeFunds - covered * deficitPerToken, 0);
            var presentHealth = Equity(position.Owner) / Maintenance(position.Owner);
            if (covered - ordered > 1e-9 * held && presentHealth < _p.Backstop.BackstopThreshold && !IsVaultExhausted)
            {
                TakeOver(position, held - ordered - (needed - covered));
            }

            var left = deficitPerToken > 0 ? Math.Abs(position.Size) - ordered : 0;
            var funded = _p.Backstop.InitialBackstop > 0 ? Math.Max(left - (needed - covered), 0) : 0;
            bankrupt.Add((position, left - funded));
            stranded.Add((position, funded));
        }

        Deleverage(bankrupt.FindAll(entry => entry.Tokens > 1e-9));
        Deleverage(stranded.FindAll(entry => entry.Tokens > 1e-9), isFunded: true);
        return orders;
    }

    private void TakeOver(Position position, double offered)
    {
        var side = position.Side;
        var price = Price(position);
        var bankruptcyPrice = BankruptcyPrice(position);
        var deficitPerToken = Math.Max(side * (bankruptcyPrice - price), 0);
        var own = _vault.Positions[position.Market];
        var leverage = _p.Backstop.BackstopMaxLeverage.Value;
        var used = VaultExposure - Value(own) + side * own.Size * price;
        var tokens = Math.Clamp((leverage * VaultEquity - used) / (price + leverage * deficitPerToken), 0, offered);
        position.Trade(side * tokens, bankruptcyPrice);
        own.Trade(-side * tokens, deficitPerToken > 0 ? price : bankruptcyPrice);
        PayLoss(tokens * deficitPerToken);
        Takeovers += tokens * price;
        Liquidated += tokens * price;
    }

    /// <summary>
    /// Closes positions of one side against the other at their mean bankruptcy price, or at the mark price if the funds
    /// pay their deficit. Returns the value.
    /// </summary>
    private double Deleverage(List<(Position Position, double Tokens)> bankrupt, bool isFunded = false)
    {
        if (bankrupt is not [({ Side: var side, Market: var market }, _), ..])
        {
            return 0;
        }

        var mark = _prices[market];
        var amount = bankrupt.Sum(entry => entry.Tokens);
        var price = isFunded ? mark : bankrupt.Sum(entry => entry.Tokens * BankruptcyPrice(entry.Position)) / amount;
        double EquityAfter(Position other) => Equity(other.Owner) + other.Size * (price - mark);
        double Rank(Position other)
        {
            var gain = side > 0 ? other.EntryPrice / mark : mark / other.EntryPrice;
            return gain > 1 ? gain * Value(other) / Math.Max(Equity(other.Owner), EquityAfter(other)) : 0;
        }

        var unmatched = amount;
        var others = Find(market).Where(other => side * other.Size < 0 && EquityAfter(other) > 0);
        foreach (var other in others.OrderByDescending(Rank).ToList())
        {
            var closed = Math.Min(unmatched, Math.Max(Math.Abs(other.Size) - Math.Abs(other.Order), 0));
            other.Trade(-side * closed, price);
            unmatched -= closed;
        }

        var unlisted = Math.Clamp(-side * _unlistedSizes[market], 0, unmatched);
        _unlistedSizes[market] += side * unlisted;
        var share = 1 - (unmatched - unlisted) / amount;
        var deficit = 0.0;
        foreach (var (position, tokens) in bankrupt)
        {
            var bankruptcyPrice = BankruptcyPrice(position);
            deficit += share * tokens * Math.Max(side * (bankruptcyPrice - mark), 0);
            position.Trade(side * share * tokens, bankruptcyPrice);
        }

        if (isFunded)
        {
            PayLoss(deficit);
        }
        else
        {
            BadDebt += deficit;
        }

        AdlNotional += share * amount * mark;
        return share * amount * mark;
    }

    private sealed class Account
    {
        public List<Position> Positions { get; } = [];

        public double Cash { get; set; }
    }

    /// <summary>A position with its maintenance margin rate.</summary>
    private sealed record Position(Account Owner, int Market, double EntryPrice, double Rate)
    {
        public double Size { get; private set; }

        /// <summary>The signed size that will be closed in the next tick.</summary>
        public double Order { get; set; }

        public int Side => Math.Sign(Size);

        public void Trade(double sold, double price)
        {
            Size -= sold;
            Owner.Cash += sold * price;
        }
    }
}
