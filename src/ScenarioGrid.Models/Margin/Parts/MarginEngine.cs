using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Accounts with the same options and perpetuals, which differ only in their collateral.</summary>
/// <param name="options">Contracts held.</param>
/// <param name="perpetuals">Perpetuals in tokens.</param>
/// <param name="collateral">Collateral of each account that is held in the underlying, in tokens.</param>
/// <param name="hasPortfolioMargin">True if the accounts use the scenarios of a model that has any.</param>
internal readonly ref struct MarginPositions(
    ReadOnlySpan<Holding> options, Vec perpetuals, ReadOnlySpan<Vec> collateral, bool hasPortfolioMargin)
{
    public ReadOnlySpan<Holding> Options { get; } = options;

    public Vec Perpetuals { get; } = perpetuals;

    public ReadOnlySpan<Vec> Collateral { get; } = collateral;

    public bool HasPortfolioMargin { get; } = hasPortfolioMargin;
}

/// <summary>The margin of accounts under an exchange's terms. <see cref="OptionMargin"/> has the equations.</summary>
/// <remarks>The simulation and the command exposure both use it. It keeps prices, so one thread owns it.</remarks>
/// <param name="terms">The terms.</param>
internal sealed class MarginEngine(OptionMarginParameters terms)
{
    private const double StandardInitialHaircut = 0.25;
    private const double StandardMaintenanceHaircut = 0.2;

    private readonly StandardMargin _standard = new();
    private readonly DeriveMargin? _scenarios = CreateRules(terms) is { } rules ? new(rules) : null;

    /// <summary>Prices the listed options in all scenarios. Call it before <see cref="Compute"/>.</summary>
    public void Price(in DeriveMarket market) => _scenarios?.Price(market);

    /// <summary>Computes both margins of each account. They are in dollars if the sizes are in tokens.</summary>
    public void Compute(in DeriveMarket market, in MarginPositions positions, Span<Vec> initial, Span<Vec> maintenance)
    {
        if (_scenarios is null || !positions.HasPortfolioMargin)
        {
            ComputeStandard(market, positions, initial, maintenance);
            return;
        }

        var hedged = _scenarios.AddPerpetuals(default, positions.Perpetuals, market.Spot, market.Spot);
        Span<DeriveAccount> accounts = stackalloc DeriveAccount[positions.Collateral.Length];
        for (var a = 0; a < accounts.Length; a++)
        {
            var value = positions.Collateral[a] * market.Spot;
            accounts[a] =
                _scenarios.AddCollateral(hedged, value, ToAddOn(terms.CollateralHaircut), isRiskCancelling: true);
        }

        _scenarios.Compute(market, positions.Options, accounts, initial, maintenance);
    }

    private static DeriveMarginRules? CreateRules(OptionMarginParameters terms)
    {
        var rules = terms.MarginModel switch
        {
            MarginModel.Grid16 => DeriveMarginRules.CreateGrid16(terms.PriceRange, terms.VolatilityShock),
            MarginModel.Grid35 => DeriveMarginRules.CreateGrid35(terms.PriceRange, terms.VolatilityShock),
            MarginModel.Derive => new DeriveMarginRules
            {
                Scenarios = DeriveMarginRules.CreateScenarios(terms.PriceRange),
                VolatilityUp = terms.VolatilityShock,
                VolatilityDown = 0.6 * terms.VolatilityShock,
            },
            _ => null,
        };
        var perpetuals = ToAddOn(terms.GetPerpetualAddOn());
        return rules is null
            ? null
            : rules with { MaintenanceFactor = terms.MaintenanceFactor, Perpetuals = perpetuals };
    }

    /// <summary>Returns an add-on whose initial margin is a third above its maintenance margin, as at Derive.</summary>
    private static DeriveContingency ToAddOn(double maintenance) => new(maintenance, maintenance / 3);

    private void ComputeStandard(
        in DeriveMarket market, in MarginPositions positions, Span<Vec> initial, Span<Vec> maintenance)
    {
        var notional = Vec.Abs(positions.Perpetuals) * market.Spot;
        var initialMargin = terms.StandardInitialMargin * notional;
        var maintenanceMargin = terms.StandardMaintenanceMargin * notional;
        var options = positions.Options;
        for (var e = 0; !options.IsEmpty; e++)
        {
            ref readonly var expiry = ref market.Expiries[e];
            var held = Holding.TakeBelow(ref options, expiry.FirstOption + expiry.OptionCount);
            if (!held.IsEmpty && expiry.Years > 0)
            {
                var offsetsSpreads = terms.MarginModel != MarginModel.Isolated;
                var legs = _standard.Compute(market.Options, market.Spot, held, offsetsSpreads);
                initialMargin += legs.Initial;
                maintenanceMargin += legs.Maintenance;
            }
        }

        for (var a = 0; a < positions.Collateral.Length; a++)
        {
            var collateral = positions.Collateral[a] * market.Spot;
            initial[a] = initialMargin + StandardInitialHaircut * collateral;
            maintenance[a] = maintenanceMargin + StandardMaintenanceHaircut * collateral;
        }
    }
}
