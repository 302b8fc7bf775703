namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>A listed option.</summary>
/// <param name="Strike">Strike K.</param>
/// <param name="LogMoneyness">ln(F / K), with the forward F of its expiry.</param>
/// <param name="StdDev">Implied volatility times the square root of the years to expiry.</param>
/// <param name="Sign">1 for a call, -1 for a put.</param>
internal readonly record struct DeriveOption(Vec Strike, Vec LogMoneyness, Vec StdDev, double Sign);

/// <summary>An expiry, whose options follow each other in the list of all options.</summary>
/// <param name="FirstOption">Index of its first option.</param>
/// <param name="OptionCount">Number of its options.</param>
/// <param name="Years">Time to expiry; positive.</param>
/// <param name="Forward">Forward price.</param>
/// <param name="Rate">Interest rate per year; not negative.</param>
/// <param name="Confidence">
/// Lowest confidence of the spot, forward, rate and volatility feeds. Each feed reports this score of its reliability,
/// from 0 to 1.
/// </param>
internal readonly record struct DeriveExpiry(
    int FirstOption, int OptionCount, double Years, Vec Forward, double Rate = 0, double Confidence = 1);

/// <summary>The market in which margins are computed.</summary>
/// <param name="spot">Price of the underlying.</param>
/// <param name="expiries">The expiries.</param>
/// <param name="options">The options of all expiries.</param>
/// <param name="stablePrice">Price of the settlement coin in USD.</param>
internal readonly ref struct DeriveMarket(
    Vec spot, ReadOnlySpan<DeriveExpiry> expiries, ReadOnlySpan<DeriveOption> options, double stablePrice = 1)
{
    /// <summary>Price of the underlying.</summary>
    public Vec Spot { get; } = spot;

    /// <summary>The expiries.</summary>
    public ReadOnlySpan<DeriveExpiry> Expiries { get; } = expiries;

    /// <summary>The options of all expiries.</summary>
    public ReadOnlySpan<DeriveOption> Options { get; } = options;

    /// <summary>Price of the settlement coin in USD.</summary>
    public double StablePrice { get; } = stablePrice;
}

/// <summary>An account: a portfolio of options, and the effect of its perpetuals and collateral.</summary>
/// <param name="Portfolio">Index of its portfolio of options, which accounts may share.</param>
/// <param name="Exposure">Value that moves one to one with the underlying.</param>
/// <param name="MaintenanceAddOn">Margin outside the scenarios that is part of both margins.</param>
/// <param name="InitialAddOn">Further margin outside the scenarios, in the initial margin only.</param>
internal readonly record struct DeriveAccount(
    int Portfolio, Vec Exposure = default, Vec MaintenanceAddOn = default, Vec InitialAddOn = default);

/// <summary>
/// The portfolio margin of the options exchange Derive: the equity that an account needs, in the settlement coin.
/// </summary>
/// <remarks>
/// <para>
/// The account is revalued in scenarios, which here are hypothetical market moves and not those of a campaign. Each
/// moves the underlying and changes the implied volatility. The options of one expiry, with T years left and the
/// interest rate r, have a discounted Black-76 value. Its value in the scenario (the shocked value) is multiplied by a
/// long factor if it is at least 0, and by a short factor otherwise.
/// </para>
/// <code>
/// long factor     = 0.95 * exp(-T * (r + 0.08))
/// short factor    = min(exp(r * T), 1.04 * exp(T * (r / 2 + 0.08)))
/// shock scale     = (30 / days to expiry)^power
/// volatility up   = max(volatility * (1 + 0.5 * shock scale), 0.4)
/// volatility down = volatility * (1 - 0.3 * shock scale)
/// scenario profit = weight * (exposure * move + sum over expiries of (shocked value * factor - value))
/// basis loss      = sum over expiries of (0.5 + 2 * T) * (largest loss if the forward moves by 4.5 %)
/// worst loss      = max(basis loss, largest scenario loss)
/// maintenance     = 0.8 * worst loss + maintenance add-ons
/// initial         = (1 + 2 * max(0.98 - stablePrice, 0)) * worst loss + maintenance add-ons + initial add-ons
/// </code>
/// <para>
/// Two skew scenarios change the volatility in proportion to ln(strike / forward), or to its absolute value, up to a
/// cap. In them, every expiry counts as a loss whatever the sign of its profit. Add-ons, which Derive calls
/// contingencies, apply to naked shorts, perpetuals, collateral and feeds with low confidence.
/// </para>
/// <para>In the last 30 minutes only the part of the forward that is not yet settled moves. The numbers are the
/// defaults of <see cref="DeriveMarginRules"/>.</para>
/// <para>Source: Derive, v2-core, PMRMLib_2.</para>
/// </remarks>
internal sealed class DeriveMargin(DeriveMarginRules rules)
{
    private const double SettlementYears = 1800 / Tick.SecondsPerYear;

    /// <summary>Replaces a standard deviation of 0, at which an option has its intrinsic value.</summary>
    private const double MinStdDev = 1e-12;

    private readonly DeriveScenario[] _scenarios = [.. rules.Scenarios];

    /// <summary>Returns an account with perpetuals added.</summary>
    /// <param name="account">The account without them.</param>
    /// <param name="size">Perpetuals in tokens; negative when short.</param>
    /// <param name="price">Price of the perpetual.</param>
    /// <param name="spot">Price of the underlying.</param>
    /// <param name="confidence">Lower confidence of those two feeds.</param>
    public DeriveAccount AddPerpetuals(
        in DeriveAccount account, Vec size, Vec price, Vec spot, double confidence = 1) =>
        Add(account, size * price, Vec.Abs(size) * spot, rules.Perpetuals, confidence);

    /// <summary>Returns an account with collateral other than the settlement coin added.</summary>
    /// <param name="account">The account without it.</param>
    /// <param name="value">Value of the collateral in the settlement coin.</param>
    /// <param name="haircut">Haircuts of the asset.</param>
    /// <param name="isRiskCancelling">True when the asset moves with the underlying in the scenarios.</param>
    /// <param name="confidence">Lower confidence of its feed and the spot feed.</param>
    public DeriveAccount AddCollateral(
        in DeriveAccount account, Vec value, DeriveContingency haircut, bool isRiskCancelling, double confidence = 1) =>
        Add(account, isRiskCancelling ? value : 0, value, haircut, confidence);

    /// <summary>Computes both margins of every account. Each option is priced once per scenario.</summary>
    /// <param name="market">Prices and listed options.</param>
    /// <param name="portfolios">Contracts held of each option, [portfolio][option]; negative when short.</param>
    /// <param name="accounts">The accounts.</param>
    /// <param name="initial">Receives the initial margin of each account.</param>
    /// <param name="maintenance">Receives the maintenance margin of each account.</param>
    public void Compute(in DeriveMarket market, double[][] portfolios, ReadOnlySpan<DeriveAccount> accounts,
        Span<Vec> initial, Span<Vec> maintenance)
    {
        var count = portfolios.Length;
        Span<Vec> profits = stackalloc Vec[_scenarios.Length * count];
        Span<Vec> basisLosses = stackalloc Vec[count];
        profits.Clear();
        basisLosses.Clear();
        foreach (ref readonly var expiry in market.Expiries)
        {
            AddExpiry(market, expiry, portfolios, profits, basisLosses);
        }

        Span<DeriveAccount> optionAddOns = stackalloc DeriveAccount[count];
        for (var portfolio = 0; portfolio < count; portfolio++)
        {
            optionAddOns[portfolio] = ComputeOptionAddOns(market, portfolios[portfolio]);
        }

        var pegTerm = Math.Max(rules.PegThreshold - market.StablePrice, 0) * rules.PegFactor;
        for (var a = 0; a < accounts.Length; a++)
        {
            ref readonly var account = ref accounts[a];
            var worstLoss = basisLosses[account.Portfolio];
            for (var s = 0; s < _scenarios.Length; s++)
            {
                var profit = profits[s * count + account.Portfolio] + account.Exposure * _scenarios[s].Move;
                worstLoss = Vec.Max(worstLoss, -_scenarios[s].Weight * profit);
            }

            var maintenanceAddOn = account.MaintenanceAddOn + optionAddOns[account.Portfolio].MaintenanceAddOn;
            var initialAddOn = account.InitialAddOn + optionAddOns[account.Portfolio].InitialAddOn;
            maintenance[a] = rules.MaintenanceFactor * worstLoss + maintenanceAddOn;
            initial[a] = (rules.InitialFactor + pegTerm) * worstLoss + maintenanceAddOn + initialAddOn;
        }
    }

    private DeriveAccount Add(
        in DeriveAccount account, Vec exposure, Vec notional, DeriveContingency contingency, double confidence) => new(
        account.Portfolio,
        account.Exposure + exposure,
        account.MaintenanceAddOn + notional * contingency.Maintenance,
        account.InitialAddOn + notional * (contingency.Initial + ConfidenceShare(confidence)));

    private double ConfidenceShare(double confidence) =>
        confidence < rules.ConfidenceThreshold ? (1 - confidence) * rules.ConfidenceFactor : 0;

    /// <summary>
    /// Adds one expiry to the basis losses and to the unweighted profit of each portfolio in each scenario.
    /// </summary>
    private void AddExpiry(in DeriveMarket market, in DeriveExpiry expiry, double[][] portfolios, Span<Vec> profits,
        Span<Vec> basisLosses)
    {
        var count = portfolios.Length;
        var terms = ComputeTerms(expiry);
        Span<Vec> currentValues = stackalloc Vec[count];
        Span<Vec> values = stackalloc Vec[count];
        Span<Vec> valuesDown = stackalloc Vec[count];
        Revalue(market, expiry, terms, new(0, DeriveVolatilityShock.None), portfolios, currentValues);

        Revalue(market, expiry, terms, new(rules.BasisMoveUp, DeriveVolatilityShock.None), portfolios, values);
        Revalue(market, expiry, terms, new(rules.BasisMoveDown, DeriveVolatilityShock.None), portfolios, valuesDown);
        var basisWeight = rules.BasisWeight + rules.BasisWeightPerYear * expiry.Years;
        for (var k = 0; k < count; k++)
        {
            var loss = Vec.Max(currentValues[k] - Vec.Min(values[k], valuesDown[k]), 0);
            basisLosses[k] += basisWeight * loss;
        }

        for (var s = 0; s < _scenarios.Length; s++)
        {
            Revalue(market, expiry, terms, _scenarios[s], portfolios, values);
            var isSkew = _scenarios[s].Volatility is DeriveVolatilityShock.Linear or DeriveVolatilityShock.Absolute;
            for (var k = 0; k < count; k++)
            {
                var factor = Vec.Select(values[k] >= 0, terms.LongFactor, terms.ShortFactor);
                var profit = values[k] * factor - currentValues[k];
                profits[s * count + k] += isSkew ? -Vec.Abs(profit) : profit;
            }
        }
    }

    private ExpiryTerms ComputeTerms(in DeriveExpiry expiry)
    {
        var years = expiry.Years;
        var days = years * 365;
        var power = days <= 30 ? rules.ShortTermPower : rules.LongTermPower;
        var discount = LaneMath.Exp(-expiry.Rate * years);
        var longRate = expiry.Rate * rules.LongDiscount.RateMultiple + rules.LongDiscount.RateAddOn;
        var shortRate = expiry.Rate * rules.ShortDiscount.RateMultiple + rules.ShortDiscount.RateAddOn;
        var shortFactor = Math.Min(1 / discount, rules.ShortDiscount.Base * LaneMath.Exp(shortRate * years));
        return new ExpiryTerms(
            SqrtYears: Math.Sqrt(years),
            Discount: discount,
            ShockScale: LaneMath.Pow(30 / Math.Max(days, rules.MinDays), power),
            LongFactor: rules.LongDiscount.Base * LaneMath.Exp(-longRate * years),
            ShortFactor: shortFactor);
    }

    /// <summary>Computes the discounted value of each portfolio's options of one expiry in a scenario.</summary>
    private void Revalue(in DeriveMarket market, in DeriveExpiry expiry, in ExpiryTerms terms, DeriveScenario scenario,
        double[][] portfolios, Span<Vec> values)
    {
        var multiple = 1 + scenario.Move * Math.Min(expiry.Years / SettlementYears, 1);
        var forward = expiry.Forward * multiple;
        var logMultiple = LaneMath.Log(multiple);
        values.Clear();
        for (var c = expiry.FirstOption; c < expiry.FirstOption + expiry.OptionCount; c++)
        {
            ref readonly var option = ref market.Options[c];
            var stdDev = Vec.Max(ShockStdDev(option, terms, scenario.Volatility), MinStdDev);
            var price = terms.Discount
                * Black76.Price(forward, option.Strike, option.LogMoneyness + logMultiple, stdDev, option.Sign, out _);
            for (var k = 0; k < values.Length; k++)
            {
                values[k] += portfolios[k][c] * price;
            }
        }
    }

    private Vec ShockStdDev(in DeriveOption option, in ExpiryTerms terms, DeriveVolatilityShock shock) => shock switch
    {
        DeriveVolatilityShock.Up => Vec.Max(
            option.StdDev * (1 + rules.VolatilityUp * terms.ShockScale), rules.MinVolatilityUp * terms.SqrtYears),
        DeriveVolatilityShock.Down => option.StdDev * (1 - rules.VolatilityDown * terms.ShockScale),
        DeriveVolatilityShock.Linear =>
            option.StdDev * SkewMultiple(-option.LogMoneyness, rules.LinearSkewCap, terms.SqrtYears),
        DeriveVolatilityShock.Absolute =>
            option.StdDev * SkewMultiple(Vec.Abs(option.LogMoneyness), rules.AbsoluteSkewCap, terms.SqrtYears),
        _ => option.StdDev,
    };

    private Vec SkewMultiple(Vec distance, DeriveTermStructure caps, double sqrtYears)
    {
        // The cap may be negative, so this is not a symmetric clamp.
        var cap = caps.At(sqrtYears);
        var width = Math.Max(rules.MinSkewWidth, sqrtYears * rules.SkewWidth * rules.SkewVolatility.At(sqrtYears));
        var change = distance * (cap / width);
        return 1 + Vec.Select(distance >= 0, Vec.Min(change, cap), Vec.Max(change, -cap));
    }

    /// <summary>Computes the contingencies on naked shorts and on options whose feeds have low confidence.</summary>
    private DeriveAccount ComputeOptionAddOns(in DeriveMarket market, double[] held)
    {
        var nakedShorts = Vec.Zero;
        var lowConfidenceShare = 0.0;
        foreach (ref readonly var expiry in market.Expiries)
        {
            for (var c = expiry.FirstOption; c < expiry.FirstOption + expiry.OptionCount; c++)
            {
                lowConfidenceShare += Math.Abs(held[c]) * ConfidenceShare(expiry.Confidence);
                if (held[c] < 0)
                {
                    nakedShorts -= held[c] * NakedShare(market, expiry, held, market.Options[c].Strike);
                }
            }
        }

        return new DeriveAccount(
            Portfolio: 0,
            MaintenanceAddOn: market.Spot * nakedShorts * rules.NakedShorts.Maintenance,
            InitialAddOn: market.Spot * (nakedShorts * rules.NakedShorts.Initial + lowConfidenceShare));
    }

    /// <summary>Returns the share of the shorts at a strike that the longs at that strike do not cover.</summary>
    private static Vec NakedShare(in DeriveMarket market, in DeriveExpiry expiry, double[] held, Vec strike)
    {
        var shorts = Vec.Zero;
        var longs = Vec.Zero;
        for (var c = expiry.FirstOption; c < expiry.FirstOption + expiry.OptionCount; c++)
        {
            var isSameStrike = Vec.Equal(market.Options[c].Strike, strike);
            shorts += Vec.Where(isSameStrike, Math.Max(-held[c], 0));
            longs += Vec.Where(isSameStrike, Math.Max(held[c], 0));
        }

        return Vec.Max(1 - longs / shorts, 0);
    }

    /// <summary>The numbers of an expiry that are the same in all scenarios and on all paths.</summary>
    private readonly record struct ExpiryTerms(
        double SqrtYears, double Discount, double ShockScale, double LongFactor, double ShortFactor);
}
