using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Reserves;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The exposure of a book or a campaign as JSON, with amounts in dollars and shares as fractions.</summary>
public static class ExposureJson
{
    /// <summary>The version of the format. It increases when a field changes or is removed.</summary>
    internal const int SchemaVersion = 1;

    private static readonly JsonSerializerOptions Options =
        new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase, WriteIndented = true, NewLine = "\n" };

    /// <summary>Returns the document. Its first figures are those after the shock, if there is one.</summary>
    /// <param name="exposure">The figures.</param>
    /// <param name="warnings">The warnings about the input files.</param>
    public static string Serialise(BookExposure exposure, IEnumerable<Diagnostic> warnings)
    {
        var document = new JsonObject { ["schemaVersion"] = SchemaVersion };
        AddRisk(document, exposure.AfterShock);
        document["shock"] = ConvertShock(exposure);
        document["totals"] = ConvertTotals(exposure);
        document["concentration"] = ToNode(exposure.Concentration);
        document["assets"] = ToNode(exposure.Assets.Select(ConvertAsset));
        document["largestAccounts"] = ToNode(exposure.LargestAccounts.Select(ConvertAccount));
        document["health"] = ToNode(exposure.Health.Select(
            band => new { band.From, To = FiniteOrNull(band.To), band.Accounts, band.Debt }));
        document["priceMoves"] = ConvertCurves(exposure.PriceMoves, "factor", "move");
        document["depegs"] = ConvertCurves(exposure.Depegs, "asset", "move");
        document["pegFailures"] = JsonValues.ToArray(exposure.PegFailures.Select(ConvertPegFailure));
        document["thresholdCuts"] = ConvertCurves(exposure.ThresholdCuts, "asset", "cut");
        document["reserves"] = ConvertReserves(BookReserves.Get(exposure.Book));
        return Complete(document, warnings);
    }

    /// <summary>Returns the document for a book that has only totals.</summary>
    public static string Serialise(PositionBook book, IEnumerable<Diagnostic> warnings) => Complete(
        new() { ["schemaVersion"] = SchemaVersion, ["reserves"] = ConvertReserves(BookReserves.Get(book)) }, warnings);

    /// <summary>Returns the document for a proposal, with the figures of every reserve before and after it.</summary>
    public static string Serialise(BookComparison proposal, IEnumerable<Diagnostic> warnings)
    {
        static JsonObject ConvertChange(BookChange change) => new()
        {
            ["setting"] = change.Setting.Key,
            ["current"] = ConvertFigure(change.Current),
            ["proposed"] = ConvertFigure(change.Proposed),
        };
        var document = new JsonObject { ["schemaVersion"] = SchemaVersion };
        document["changes"] = JsonValues.ToArray(proposal.Changes.Select(ConvertChange));
        document["liquidatableAtOnce"] =
            proposal.Current.Book.Accounts.Count > 0 ? ToNode(proposal.ForcedLiquidations) : null;
        document["current"] = ConvertReserves(proposal.Current);
        document["proposed"] = ConvertReserves(proposal.Proposed);
        return Complete(document, warnings);
    }

    /// <summary>Returns the document for a campaign, with the routes and figures before and after its proposal.
    /// </summary>
    public static string Serialise(CampaignExposure exposure, IEnumerable<Diagnostic> warnings)
    {
        static JsonValue? ConvertSetting(Axis axis, double value) => axis.Unit is null || !double.IsFinite(value)
            ? JsonValue.Create(axis.FormatValue(value))
            : JsonValue.Create(value);
        static JsonObject ConvertChange(CampaignExposure.Change change) => new()
        {
            ["setting"] = change.Axis.Name,
            ["current"] = ConvertSetting(change.Axis, change.Current),
            ["proposed"] = ConvertSetting(change.Axis, change.Proposed),
        };
        var document = new JsonObject { ["schemaVersion"] = SchemaVersion, ["campaign"] = exposure.Campaign.Name };
        document["changes"] = JsonValues.ToArray(exposure.Changes.Select(ConvertChange));
        document["current"] = ConvertConfiguration(exposure.Current);
        document["proposed"] = exposure.Proposed is { } proposed ? ConvertConfiguration(proposed) : null;
        return Complete(document, warnings);
    }

    /// <summary>Converts the routes and figures of a configuration, which the report of a run also contains.</summary>
    internal static JsonObject ConvertConfiguration(ConfigurationExposure exposure) => new()
    {
        ["routes"] = JsonValues.ToArray(exposure.Routes.Select(item => ConvertRoute(item.Instance, item.Route))),
        ["figures"] = JsonValues.ToArray(exposure.Figures.Select(ConvertValue)),
    };

    /// <summary>Converts the failure of a pegged collateral, which the report of a run also contains.</summary>
    internal static JsonObject ConvertPegFailure(PegFailure peg) => new()
    {
        ["factor"] = peg.Factor,
        ["limit"] = peg.Limit,
        ["breachingDiscount"] = peg.BreachingDiscount,
        ["lossIfWorthless"] = peg.LossIfWorthless,
    };

    private static JsonObject ConvertRoute(string instance, AttackRoute route) => new()
    {
        ["instance"] = instance,
        ["name"] = route.Name,
        ["needs"] = route.Needs,
        ["isEconomic"] = route.IsEconomic,
        ["capital"] = ConvertFigure(route.Capital),
        ["cost"] = ConvertFigure(route.Cost),
        ["takes"] = ConvertFigure(route.Takes),
        ["annualRate"] = ConvertFigure(route.AnnualRate),
        ["minAnnualRate"] = ConvertFigure(route.RateRange?.Low),
        ["maxAnnualRate"] = ConvertFigure(route.RateRange?.High),
        ["note"] = route.Note,
    };

    private static JsonObject ConvertValue(FigureValue value) => new()
    {
        ["instance"] = value.Instance,
        ["name"] = value.Figure.Name,
        ["value"] = ConvertFigure(value.Value),
        ["unit"] = value.Figure.Unit.Symbol,
        ["definition"] = value.Figure.Definition,
    };

    internal static string Complete(JsonObject document, IEnumerable<Diagnostic> warnings)
    {
        document["warnings"] = ToNode(warnings);
        return document.ToJsonString(Options);
    }

    /// <summary>Converts a figure. JSON has no infinity, and null means that the figure is not known.</summary>
    internal static JsonValue? ConvertFigure(double? value) =>
        value is double.PositiveInfinity ? JsonValue.Create("unbounded") : JsonValue.Create(value);

    private static JsonObject ConvertReserves(BookReserves book)
    {
        var reserves = new JsonObject();
        foreach (var reserve in book.All)
        {
            var figures = new JsonObject();
            foreach (var figure in ReserveFigure.All)
            {
                figures[figure.Name] = ConvertFigure(figure.Compute(book, reserve));
            }

            figures["openLoans"] = JsonValues.ToArray(OpenLoan.Find(book, reserve).Select(ConvertLoan));
            reserves[reserve.Asset.Name] = figures;
        }

        return reserves;
    }

    private static JsonObject ConvertLoan(OpenLoan loan) => new()
    {
        ["asset"] = loan.Asset.Name,
        ["mode"] = loan.Mode.Name == BookReserves.OwnTerms ? null : loan.Mode.Name,
        ["value"] = ConvertFigure(loan.Value),
        ["bound"] = JsonNamingPolicy.CamelCase.ConvertName(loan.Bound.ToString()),
    };

    internal static JsonNode? ToNode(object value) => JsonSerializer.SerializeToNode(value, Options);

    private static double? FiniteOrNull(double value) => double.IsFinite(value) ? value : null;

    private static JsonObject AddRisk(JsonObject node, DebtAtRisk risk)
    {
        node["liquidatableDebt"] = risk.LiquidatableDebt;
        node["debtAboveCollateral"] = risk.DebtAboveCollateral;
        node["liquidatableAccounts"] = risk.LiquidatableAccounts;
        return node;
    }

    private static JsonNode? ConvertShock(BookExposure exposure) => ToNode(exposure.Assets
        .Zip(exposure.Shock?.Moves ?? [], (total, move) => new { Asset = total.Asset.Name, Move = move })
        .Where(asset => asset.Move != 0));

    private static JsonObject ConvertTotals(BookExposure exposure) => new()
    {
        ["accounts"] = exposure.Accounts,
        ["borrowers"] = exposure.Borrowers,
        ["supplied"] = exposure.Supplied,
        ["debt"] = exposure.Debt,
        ["liquidatableDebtAtStart"] = exposure.AtStart.LiquidatableDebt,
        ["debtAboveCollateralAtStart"] = exposure.AtStart.DebtAboveCollateral,
    };

    private static object ConvertAsset(AssetExposure total) => new
    {
        Asset = total.Asset.Name,
        Follows = total.Asset.Factor,
        total.Asset.Price,
        total.Asset.Threshold,
        total.MeanThreshold,
        total.Supplied,
        total.Borrowed,
    };

    private static object ConvertAccount(AccountExposure account) => new
    {
        Account = account.Id,
        Supplied = account.Value.Collateral,
        account.Value.Debt,
        HealthFactor = FiniteOrNull(account.Value.HealthFactor),
        account.MainCollateral,
        account.MainDebt,
        account.LiquidationMove,
        account.NearestMove,
    };

    /// <summary>Converts curves to one flat list with a row for each subject and change.</summary>
    private static JsonArray ConvertCurves(IEnumerable<RiskCurve> curves, string subject, string change)
    {
        var rows = curves.SelectMany(curve => curve.Changes.Zip(
            curve.Risks, (size, risk) => AddRisk(new JsonObject { [subject] = curve.Name, [change] = size }, risk)));
        return new JsonArray([.. rows]);
    }
}
