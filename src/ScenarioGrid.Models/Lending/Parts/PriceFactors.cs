using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>An exchange of collateral for borrowed tokens, as multiples of a row's legs.</summary>
/// <param name="Legs">The composition of the collateral and of the debt.</param>
/// <param name="Collateral">The multiple of the collateral that leaves the protocol.</param>
/// <param name="Debt">The multiple of the debt that is repaid.</param>
internal readonly record struct Exchange(PathLeg[] Legs, Vec Collateral, Vec Debt)
{
    /// <summary>Returns the amount of a factor that is left to sell. It is negative if some must be bought.</summary>
    public Vec GetNet(in PathLeg leg) => Collateral * leg.Collateral - Debt * leg.Debt;

    /// <summary>Returns a share of the exchange.</summary>
    public Exchange Take(Vec share) =>
        new(Legs, Vec.Where(share > 0, Collateral * share), Vec.Where(share > 0, Debt * share));
}

/// <summary>The price factors of a book, and the trades that liquidations and borrowers cause in them.</summary>
/// <remarks>
/// <para>
/// An exchange receives the amount a_f of collateral and repays the amount d_f of debt in each factor f. Only the net
/// amount n_f = a_f - d_f is traded, so assets of one factor are swapped for each other at no cost. p_f(q) is the
/// marginal price of a sale or purchase of q at the factor's venue, and is 1 for the dollar:
/// </para>
/// <code>
/// keepers take the share s   while sum of n_f * p_f(s * n_f) &gt;= (keeperMargin + flashFee) * debt repaid + gas
/// </code>
/// </remarks>
internal sealed class PriceFactors : Part
{
    /// <summary>Bisections of the profitable share, which are followed by one linear interpolation.</summary>
    private const int Bisections = 10;

    /// <summary>Secant steps for a share above 1. Prices are nearly linear within a liquidation bonus.</summary>
    private const int Extrapolations = 2;

    /// <summary>Multiple of an exchange without price impact that fits into one round.</summary>
    private const double MaxRoundShare = 1e12;

    private readonly int _dollar;
    private readonly Vec[] _moves;
    private readonly double[] _premiumWeights;

    /// <summary>False while no path of the vector that is being advanced has orders or flows of collateral.</summary>
    private bool _mayHaveActivity;

    public PriceFactors(FactorBook book, PriceCheckParameters priceCheck)
    {
        _dollar = book.Factors.Count;
        _moves = [.. book.AllFactors.Select(_ => new Vec(1))];
        var limits = Enumerable.Range(0, _dollar).Select(book.GetMaxLoanToValue);
        _premiumWeights = [.. limits.Select(CollateralMeasures.GetPremiumWeight)];
        Markets = new(book.Factors, factor => new FactorMarket(factor, priceCheck));
        Balances = new(book.AllFactors, _ => new FactorBalance());
        OracleRatio = Lane.State<Number>(1, _dollar + 1);
        MarketRatio = Lane.State<Number>(1, _dollar + 1);
    }

    /// <summary>The oracle and venue of each factor except the dollar.</summary>
    public PartMap<FactorMarket> Markets { get; }

    /// <summary>The balances of each factor. The dollar is the last.</summary>
    public PartMap<FactorBalance> Balances { get; }

    /// <summary>Oracle price of each factor relative to the book's.</summary>
    public Lane<Number> OracleRatio { get; }

    /// <summary>Market price of each factor relative to the book's.</summary>
    public Lane<Number> MarketRatio { get; }

    /// <summary>True while the contract accepts the prices of all oracles. As a measure, the share of time.</summary>
    [DisplayName("share of time with accepted prices")]
    public FlagLane PriceAccepted { get; } = FlagLane.Output(true, Aggregation.Mean);

    /// <summary>
    /// Keepers' sale proceeds less repayments, flash-loan fees and gas, recorded when the sale settles.
    /// </summary>
    public Lane<Usd> KeeperProfit { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Largest oracle premium ratio of any factor whose price the contract accepts.</summary>
    public Lane<Number> HighestPremiumRatio { get; } = Lane.State<Number>();

    /// <summary>True if an order has not been settled, or collateral moved in the latest tick.</summary>
    public FlagLane HasActivity { get; } = FlagLane.State(false);

    /// <summary>
    /// Each oracle price divided by that of the previous tick, for the vector that is being advanced.
    /// </summary>
    public ReadOnlySpan<Vec> GetMoves() => _moves;

    public void Start(int i)
    {
        for (var factor = 0; factor < _dollar; factor++)
        {
            Markets[factor].Start(i);
            MarketRatio[factor, i] = Markets[factor].GetMarketRatio(i);
        }
    }

    /// <summary>Reads this tick's prices and settles earlier orders.</summary>
    public void Begin(in Tick tick, int i)
    {
        _mayHaveActivity = HasActivity[i].Any;
        Mask isAccepted = true;
        var profit = Vec.Zero;
        var highestPremium = Vec.Zero;
        for (var factor = 0; factor < _dollar; factor++)
        {
            var market = Markets[factor];
            market.PriceCheck.Update(tick, i);
            var isFactorAccepted = market.PriceCheck.IsAccepted(i);
            isAccepted &= isFactorAccepted;
            profit += _mayHaveActivity ? market.Settle(i) : 0;
            var ratio = market.GetOracleRatio(i);
            _moves[factor] = ratio / OracleRatio[factor, i];
            var marketRatio = market.GetMarketRatio(i);
            OracleRatio[factor, i] = ratio;
            MarketRatio[factor, i] = marketRatio;
            var purchaseRatio = Vec.Min(market.Sales.Spot[i] * market.TokensPerUnit[i], marketRatio);
            var premium = (ratio / purchaseRatio - 1) * _premiumWeights[factor];
            highestPremium = Vec.Max(Vec.Where(isFactorAccepted, premium), highestPremium);
        }

        for (var factor = 0; factor <= _dollar && _mayHaveActivity; factor++)
        {
            Balances[factor].BaseIn[i] = 0;
            Balances[factor].BaseOut[i] = 0;
        }

        PriceAccepted[i] = isAccepted;
        KeeperProfit[i] = profit;
        HighestPremiumRatio[i] = highestPremium;
    }

    /// <summary>Returns the paths on which the contract accepts the price of a factor.</summary>
    public Mask IsAccepted(int factor, int i) => factor == _dollar ? true : Markets[factor].PriceCheck.IsAccepted(i);

    /// <summary>Returns the paths on which the contract accepts the price of every factor of a row.</summary>
    public Mask AreAccepted(PathLeg[] legs, int i)
    {
        Mask isAccepted = true;
        foreach (ref readonly var leg in legs.AsSpan())
        {
            isAccepted &= IsAccepted(leg.Factor, i);
        }

        return isAccepted;
    }

    /// <summary>Returns the oracle values of a row's collateral, liquidation limit and debt at shares of 1.</summary>
    public AccountValues GetOracleValues(PathLeg[] legs, int i)
    {
        var value = Vec.Zero;
        var limit = Vec.Zero;
        var debt = Vec.Zero;
        foreach (ref readonly var leg in legs.AsSpan())
        {
            var ratio = OracleRatio[leg.Factor, i];
            value += ratio * leg.Collateral;
            limit += ratio * leg.Limit;
            debt += ratio * leg.Debt;
        }

        return new AccountValues(value, limit, debt);
    }

    /// <summary>Returns the market values of a row's collateral and debt at shares of 1.</summary>
    public (Vec Collateral, Vec Debt) GetMarketValues(PathLeg[] legs, int i)
    {
        var collateral = Vec.Zero;
        var debt = Vec.Zero;
        foreach (ref readonly var leg in legs.AsSpan())
        {
            collateral += MarketRatio[leg.Factor, i] * leg.Collateral;
            debt += MarketRatio[leg.Factor, i] * leg.Debt;
        }

        return (collateral, debt);
    }

    /// <summary>Returns the liquidation limit that a row's initial collateral would have at market prices.</summary>
    public Vec GetMarketLimit(PathLeg[] legs, int i)
    {
        var limit = Vec.Zero;
        foreach (ref readonly var leg in legs.AsSpan())
        {
            limit += MarketRatio[leg.Factor, i] * leg.Limit;
        }

        return limit;
    }

    /// <summary>Returns the price of a factor once its venue has refilled, relative to the book's.</summary>
    public Vec GetRefilledRatio(int factor, int i) => factor == _dollar ? 1 : Markets[factor].GetRefilledRatio(i);

    /// <summary>Reads the venues' depths, and sets the amounts that keepers can spend in their rounds.</summary>
    /// <remarks>Call it before the first trade of a vector and tick.</remarks>
    public void ReadVenues(in Tick tick, ref RowScan scan, double capital, int i)
    {
        _mayHaveActivity = true;
        var committed = Vec.Zero;
        var unsold = Vec.Zero;
        Vec turnover = 1;
        for (var factor = 0; factor < _dollar; factor++)
        {
            var market = Markets[factor];
            market.ReadDepth(tick, scan.Rounds, i);
            committed += market.InFlight[i] + market.Spent[i];
            unsold += market.UnsoldCost[i];
            turnover = Vec.Min(turnover, market.GetTurnover(scan.Rounds, i));
        }

        scan.RoundCapital = Vec.Max(capital - unsold, 0);
        scan.Capital = Vec.Max(capital - committed, 0) + scan.RoundCapital * (scan.Rounds.Count - 1) * turnover;
    }

    /// <summary>Records that keepers' trades in the factors of a row take a further number of rounds.</summary>
    public void AddRounds(PathLeg[] legs, Vec rounds, int i)
    {
        foreach (ref readonly var leg in legs.AsSpan())
        {
            if (leg.Factor != _dollar)
            {
                Markets[leg.Factor].Slices[i] += Vec.Where(leg.Collateral + leg.Debt > 0, rounds);
            }
        }
    }

    /// <summary>Returns the largest share of an exchange, up to 1, whose last part still covers its cost.</summary>
    /// <param name="exchange">The largest exchange that the protocol allows.</param>
    /// <param name="cost">The margin, fees and gas of the whole exchange, in dollars.</param>
    /// <param name="scope">The part of the venues' depth that the exchange can use.</param>
    /// <param name="isWanted">The paths for which the result is needed. It is 0 on the others.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public Vec FindProfitableShare(in Exchange exchange, Vec cost, DepthScope scope, Mask isWanted, int i)
    {
        var lowSurplus = GetMarginalProceeds(exchange, 0, scope, i) - cost;
        var isProfitable = isWanted & (lowSurplus >= 0);
        if (isProfitable.None)
        {
            return 0;
        }

        var highSurplus = GetMarginalProceeds(exchange, 1, scope, i) - cost;
        var isLimited = isProfitable & (highSurplus < 0);
        Vec low = 0;
        Vec high = 1;
        for (var step = 0; step < Bisections && isLimited.Any; step++)
        {
            var middle = 0.5 * (low + high);
            var surplus = GetMarginalProceeds(exchange, middle, scope, i) - cost;
            var isCovered = surplus >= 0;
            low = Vec.Select(isCovered, middle, low);
            lowSurplus = Vec.Select(isCovered, surplus, lowSurplus);
            high = Vec.Select(isCovered, high, middle);
            highSurplus = Vec.Select(isCovered, highSurplus, surplus);
        }

        var root = low + (high - low) * lowSurplus / (lowSurplus - highSurplus);
        return Vec.Select(isLimited, root, isProfitable.ToIndicator());
    }

    /// <summary>Returns the multiple of an exchange that is profitable in one round. It can exceed 1.</summary>
    /// <inheritdoc cref="FindProfitableShare" path="/param"/>
    public Vec FindRoundShare(in Exchange exchange, Vec cost, Mask isWanted, int i)
    {
        var share = FindProfitableShare(exchange, cost, DepthScope.Round, isWanted, i);
        var fits = share >= 1;
        var initial = GetMarginalProceeds(exchange, 0, DepthScope.Round, i);
        for (var step = 0; step < Extrapolations && fits.Any; step++)
        {
            var impact = initial - GetMarginalProceeds(exchange, share, DepthScope.Round, i);
            var root = Vec.Select(impact > 0, share * (initial - cost) / impact, MaxRoundShare);
            share = Vec.Select(fits, Vec.Clamp(root, 1, MaxRoundShare), share);
        }

        return share;
    }

    /// <summary>Returns the net proceeds of an exchange at the prices that a share of it leads to.</summary>
    public Vec GetMarginalProceeds(in Exchange exchange, Vec share, DepthScope scope, int i)
    {
        var proceeds = Vec.Zero;
        foreach (ref readonly var leg in exchange.Legs.AsSpan())
        {
            var net = exchange.GetNet(leg);
            if (leg.Factor == _dollar)
            {
                proceeds += net;
                continue;
            }

            var market = Markets[leg.Factor];
            var salePrice = leg.HasCollateral ? market.GetSalePrice(net * share, scope, i) : 0;
            var purchasePrice = leg.HasDebt ? market.GetPurchasePrice(-net * share, scope, i) : 0;
            proceeds += net * Vec.Select(net > 0, salePrice, purchasePrice);
        }

        return proceeds;
    }

    /// <summary>Returns the net proceeds of a whole exchange at the venues' present depths.</summary>
    /// <remarks>It integrates the marginal proceeds by three-point Gauss-Legendre quadrature.</remarks>
    public Vec GetProceeds(in Exchange exchange, int i)
    {
        const double Node = 0.1127016653792583;
        var outer = GetMarginalProceeds(exchange, Node, DepthScope.Present, i)
            + GetMarginalProceeds(exchange, 1 - Node, DepthScope.Present, i);
        return (5 * outer + 8 * GetMarginalProceeds(exchange, 0.5, DepthScope.Present, i)) / 18;
    }

    /// <summary>Lets keepers buy the tokens that they repay and sell the collateral that they receive.</summary>
    /// <param name="exchange">The exchange.</param>
    /// <param name="fees">The flash-loan fee and the gas, in dollars.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void TradeForKeepers(in Exchange exchange, Vec fees, int i)
    {
        var cost = fees;
        var received = Vec.Zero;
        foreach (ref readonly var leg in exchange.Legs.AsSpan())
        {
            var net = exchange.GetNet(leg);
            var missing = Vec.Max(-net, 0);
            cost += leg.Factor == _dollar || !leg.HasDebt ? missing : Markets[leg.Factor].Buy(missing, i);
            received += Vec.Max(net, 0) * MarketRatio[leg.Factor, i];
            Balances[leg.Factor].BaseOut[i] += exchange.Collateral * leg.Collateral;
        }

        // Each sale carries its share of the cost until it settles. Dollars settle at once.
        var costPerDollar = Vec.Where(received > 0, cost / received);
        KeeperProfit[i] -= Vec.Where(!(received > 0), cost);
        foreach (ref readonly var leg in exchange.Legs.AsSpan())
        {
            var surplus = Vec.Max(exchange.GetNet(leg), 0);
            if (leg.Factor == _dollar)
            {
                KeeperProfit[i] += surplus * (1 - costPerDollar);
            }
            else
            {
                Markets[leg.Factor].Sell(surplus, surplus * MarketRatio[leg.Factor, i] * costPerDollar, i);
            }
        }
    }

    /// <summary>Sends a borrower's orders. Negative multiples mean that a new loan buys collateral.</summary>
    public void TradeForBorrowers(in Exchange exchange, int i)
    {
        foreach (ref readonly var leg in exchange.Legs.AsSpan())
        {
            Balances[leg.Factor].BaseOut[i] += Vec.Max(exchange.Collateral, 0) * leg.Collateral;
            Balances[leg.Factor].BaseIn[i] += Vec.Max(-exchange.Collateral, 0) * leg.Collateral;
            if (leg.Factor != _dollar)
            {
                var net = exchange.GetNet(leg);
                var market = Markets[leg.Factor];
                market.Sales.Order[i] += Vec.Max(net, 0) * market.TokensPerUnit[i];
                market.ToSpend[i] += Vec.Max(-net, 0) * MarketRatio[leg.Factor, i];
            }
        }
    }

    /// <summary>Records collateral that comes from outside the venues.</summary>
    public void RecordDeposit(PathLeg[] legs, Vec multiple, int i)
    {
        _mayHaveActivity = true;
        foreach (ref readonly var leg in legs.AsSpan())
        {
            Balances[leg.Factor].BaseIn[i] += multiple * leg.Collateral;
        }
    }

    /// <summary>Adds collateral of one factor without a trade. A negative amount removes it.</summary>
    public void Pledge(int factor, Vec amount, int i)
    {
        _mayHaveActivity = true;
        Balances[factor].BaseIn[i] += Vec.Max(amount, 0);
        Balances[factor].BaseOut[i] += Vec.Max(-amount, 0);
        Balances[factor].Pledged[i] += amount;
    }

    /// <summary>Attributes liquidated debt and bad debt, both in dollars, to the factors of a row.</summary>
    public void Attribute(PathLeg[] legs, Vec liquidated, Vec badDebt, int i)
    {
        var collateral = GetMarketValues(legs, i).Collateral;
        Balances[_dollar].BadDebt[i] += Vec.Where(!(collateral > 0), badDebt);
        foreach (ref readonly var leg in legs.AsSpan())
        {
            var weight = Vec.Where(collateral > 0, MarketRatio[leg.Factor, i] * leg.Collateral / collateral);
            Balances[leg.Factor].Liquidated[i] += weight * liquidated;
            Balances[leg.Factor].BadDebt[i] += weight * badDebt;
        }
    }

    /// <summary>Assigns the bad debt from before the start to the dollar, like all debt without collateral.</summary>
    public void AttributeInitialLoss(Vec badDebt, int i) => Balances[_dollar].BadDebt[i] = badDebt;

    /// <summary>Divides interest on bad debt among the factors, in proportion to their bad debt so far.</summary>
    public void AttributeInterest(Vec interest, int i)
    {
        var total = Vec.Zero;
        for (var factor = 0; factor <= _dollar; factor++)
        {
            total += Balances[factor].BadDebt[i];
        }

        var growth = Vec.Where(total > 0, interest / total);
        for (var factor = 0; factor <= _dollar; factor++)
        {
            Balances[factor].BadDebt[i] += Balances[factor].BadDebt[i] * growth;
        }
    }

    /// <summary>Sends the orders of the tick. In the last tick, unsettled sales count at the sale price.</summary>
    public void End(in Tick tick, int i)
    {
        if (!_mayHaveActivity)
        {
            return;
        }

        HasActivity[i] = false;
        for (var factor = 0; factor < _dollar; factor++)
        {
            var market = Markets[factor];
            HasActivity[i] |= market.SendOrders(tick, i);
            if (tick.IsLast)
            {
                KeeperProfit[i] += market.GetUnrealisedProfit(market.GetSaleValue(i), debtCost: 1, i);
            }
        }

        for (var factor = 0; factor <= _dollar; factor++)
        {
            HasActivity[i] |= Balances[factor].BaseIn[i] + Balances[factor].BaseOut[i] > 0;
        }
    }
}
