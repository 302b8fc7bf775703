using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>A listed option.</summary>
/// <param name="Strike">Strike K.</param>
/// <param name="LogMoneyness">ln(F / K), with the forward F of its expiry.</param>
/// <param name="StdDev">Implied volatility times the square root of the years to expiry.</param>
/// <param name="Sign">1 for a call, -1 for a put.</param>
/// <param name="Mark">Value of the option. Only the standard margin reads it.</param>
internal readonly record struct DeriveOption(Vec Strike, Vec LogMoneyness, Vec StdDev, double Sign, Vec Mark = default);

/// <summary>An expiry, whose options follow each other in the list of all options.</summary>
/// <param name="FirstOption">Index of its first option.</param>
/// <param name="OptionCount">Number of its options.</param>
/// <param name="Years">Time to expiry, or 0 once it has passed.</param>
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

/// <summary>The effect of an account's perpetuals and collateral on its margin.</summary>
/// <param name="Exposure">Value that moves one to one with the underlying.</param>
/// <param name="MaintenanceAddOn">Margin outside the scenarios that is part of both margins.</param>
/// <param name="InitialAddOn">Further margin outside the scenarios, in the initial margin only.</param>
internal readonly record struct DeriveAccount(Vec Exposure, Vec MaintenanceAddOn, Vec InitialAddOn);

/// <summary>
/// A portfolio margin under the rules of the options exchange Derive: the equity that an account needs, in the
/// settlement coin. With other scenarios and constants, it is also that of the generic grids.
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
    /// <summary>Replaces a standard deviation of 0, at which an option has its intrinsic value.</summary>
    private const double MinStdDev = 1e-12;

    private const int MaxStackOptions = 256;

    /// <summary>The moves at which options are priced: the scenarios, no move, and any moves of the basis.</summary>
    private readonly DeriveScenario[] _moves = ListMoves(rules);

    private readonly double[] _logMultiples = Array.ConvertAll(ListMoves(rules), move => LaneMath.Log(1 + move.Move));
    private readonly int _scenarioCount = rules.Scenarios.Count;

    /// <summary>The discounted price of each option after each move, by option and then by move.</summary>
    private Vec[] _prices = [];

    private ExpiryTerms[] _terms = [];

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

    /// <summary>Prices every option in every scenario. Call it before <see cref="Compute"/>.</summary>
    public void Price(in DeriveMarket market)
    {
        Array.Resize(ref _prices, market.Options.Length * _moves.Length);
        Array.Resize(ref _terms, market.Expiries.Length);
        for (var e = 0; e < _terms.Length; e++)
        {
            if (market.Expiries[e].Years > 0)
            {
                _terms[e] = ComputeTerms(market.Expiries[e]);
                PriceExpiry(market, market.Expiries[e], _terms[e]);
            }
        }
    }

    /// <summary>Computes both margins of accounts with the same options. The work grows with those options.</summary>
    /// <param name="market">Prices and listed options, as last passed to <see cref="Price"/>.</param>
    /// <param name="options">The options of each of the accounts.</param>
    /// <param name="accounts">Their perpetuals and collateral.</param>
    /// <param name="initial">Receives the initial margin of each account.</param>
    /// <param name="maintenance">Receives the maintenance margin of each account.</param>
    public void Compute(in DeriveMarket market, ReadOnlySpan<Holding> options, ReadOnlySpan<DeriveAccount> accounts,
        Span<Vec> initial, Span<Vec> maintenance)
    {
        Span<Vec> profits = stackalloc Vec[_scenarioCount];
        profits.Clear();
        var basisLoss = Vec.Zero;
        var addOns = default(DeriveAccount);
        for (var e = 0; !options.IsEmpty; e++)
        {
            ref readonly var expiry = ref market.Expiries[e];
            var held = Holding.TakeBelow(ref options, expiry.FirstOption + expiry.OptionCount);
            if (!held.IsEmpty && expiry.Years > 0)
            {
                basisLoss += AddProfits(expiry, _terms[e], held, profits);
                addOns = AddContingencies(addOns, market, expiry, held);
            }
        }

        var pegTerm = Math.Max(rules.PegThreshold - market.StablePrice, 0) * rules.PegFactor;
        for (var a = 0; a < accounts.Length; a++)
        {
            ref readonly var account = ref accounts[a];
            var worstLoss = basisLoss;
            for (var s = 0; s < profits.Length; s++)
            {
                worstLoss = Vec.Max(worstLoss, -_moves[s].Weight * (profits[s] + account.Exposure * _moves[s].Move));
            }

            var maintenanceAddOn = account.MaintenanceAddOn + addOns.MaintenanceAddOn;
            var initialAddOn = account.InitialAddOn + addOns.InitialAddOn;
            maintenance[a] = rules.MaintenanceFactor * worstLoss + maintenanceAddOn;
            initial[a] = (rules.InitialFactor + pegTerm) * worstLoss + maintenanceAddOn + initialAddOn;
        }
    }

    private static DeriveScenario[] ListMoves(DeriveMarginRules rules)
    {
        var hasBasis = rules.BasisWeight > 0 || rules.BasisWeightPerYear > 0;
        double[] plain = hasBasis ? [0, rules.BasisMoveUp, rules.BasisMoveDown] : [0];
        return [.. rules.Scenarios, .. plain.Select(move => new DeriveScenario(move, DeriveVolatilityShock.None))];
    }

    private DeriveAccount Add(
        in DeriveAccount account, Vec exposure, Vec notional, DeriveContingency contingency, double confidence) => new(
        account.Exposure + exposure,
        account.MaintenanceAddOn + notional * contingency.Maintenance,
        account.InitialAddOn + notional * (contingency.Initial + ConfidenceShare(confidence)));

    private double ConfidenceShare(double confidence) =>
        confidence < rules.ConfidenceThreshold ? (1 - confidence) * rules.ConfidenceFactor : 0;

    /// <summary>Adds the unweighted profit of one expiry in each scenario, and returns its basis loss.</summary>
    private Vec AddProfits(in DeriveExpiry expiry, in ExpiryTerms terms, ReadOnlySpan<Holding> held, Span<Vec> profits)
    {
        Span<Vec> values = stackalloc Vec[_moves.Length];
        values.Clear();
        foreach (var (contract, size) in held)
        {
            var prices = _prices.AsSpan(contract * values.Length, values.Length);
            for (var move = 0; move < prices.Length; move++)
            {
                values[move] = Vec.Fma(size, prices[move], values[move]);
            }
        }

        var current = values[profits.Length];
        for (var s = 0; s < profits.Length; s++)
        {
            var profit = values[s] * Vec.Select(values[s] >= 0, terms.LongFactor, terms.ShortFactor) - current;
            var isSkew = _moves[s].Volatility is DeriveVolatilityShock.Linear or DeriveVolatilityShock.Absolute;
            profits[s] += isSkew ? -Vec.Abs(profit) : profit;
        }

        var lowest = current;
        foreach (var value in values[profits.Length..])
        {
            lowest = Vec.Min(lowest, value);
        }

        return (rules.BasisWeight + rules.BasisWeightPerYear * expiry.Years) * (current - lowest);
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

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void PriceExpiry(in DeriveMarket market, in DeriveExpiry expiry, in ExpiryTerms terms)
    {
        var unsettledShare = Math.Min(expiry.Years * Tick.SecondsPerYear / rules.SettlementSeconds, 1);
        var options = market.Options.Slice(expiry.FirstOption, expiry.OptionCount);
        Span<Vec> stdDevs = options.Length <= MaxStackOptions
            ? stackalloc Vec[options.Length]
            : new Vec[options.Length];
        var prices = _prices.AsSpan(expiry.FirstOption * _moves.Length);
        for (var move = 0; move < _moves.Length; move++)
        {
            // The processor overlaps the options of a loop without branches, so two passes are faster than one.
            for (var c = 0; c < options.Length; c++)
            {
                stdDevs[c] = Vec.Max(ShockStdDev(options[c], terms, _moves[move].Volatility), MinStdDev);
            }

            var multiple = 1 + _moves[move].Move * unsettledShare;
            var logMultiple = unsettledShare < 1 ? LaneMath.Log(multiple) : _logMultiples[move];
            var forward = expiry.Forward * multiple;
            for (var c = 0; c < options.Length; c++)
            {
                ref readonly var option = ref options[c];
                prices[c * _moves.Length + move] = terms.Discount * Black76.PriceForSum(
                    forward, option.Strike, option.LogMoneyness + logMultiple, stdDevs[c], option.Sign);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec ShockStdDev(in DeriveOption option, in ExpiryTerms terms, DeriveVolatilityShock shock) => shock switch
    {
        DeriveVolatilityShock.Up => Vec.Max(
            option.StdDev * (1 + rules.VolatilityUp * terms.ShockScale) + rules.VolatilityAdded * terms.SqrtYears,
            rules.MinVolatilityUp * terms.SqrtYears),
        DeriveVolatilityShock.Down =>
            option.StdDev * (1 - rules.VolatilityDown * terms.ShockScale) - rules.VolatilityAdded * terms.SqrtYears,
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

    /// <summary>Adds the contingencies of one expiry on naked shorts and on feeds with low confidence.</summary>
    private DeriveAccount AddContingencies(
        in DeriveAccount addOns, in DeriveMarket market, in DeriveExpiry expiry, ReadOnlySpan<Holding> held)
    {
        var gross = 0.0;
        var naked = 0.0;
        var netAtStrike = 0.0;
        for (var h = 0; h < held.Length; h++)
        {
            gross += Math.Abs(held[h].Size);
            netAtStrike += held[h].Size;

            // A long option covers a short one of the same strike. Strikes that are equal are so on every path.
            var strike = market.Options[held[h].Contract].Strike[0];
            if (h == held.Length - 1 || market.Options[held[h + 1].Contract].Strike[0] != strike)
            {
                naked += Math.Max(-netAtStrike, 0);
                netAtStrike = 0;
            }
        }

        var initial = naked * rules.NakedShorts.Initial + gross * ConfidenceShare(expiry.Confidence);
        return addOns with
        {
            MaintenanceAddOn = addOns.MaintenanceAddOn + market.Spot * (naked * rules.NakedShorts.Maintenance),
            InitialAddOn = addOns.InitialAddOn + market.Spot * initial,
        };
    }

    /// <summary>The numbers of an expiry that are the same in all scenarios and on all paths.</summary>
    private readonly record struct ExpiryTerms(
        double SqrtYears, double Discount, double ShockScale, double LongFactor, double ShortFactor);
}
