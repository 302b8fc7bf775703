using System.Security.Cryptography;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The plausibility checks of a whole book whose rows are valid one by one.</summary>
/// <remarks>All limits are assumed. A mistake in units multiplies an amount by at least a million, so the limits on
/// size can be far above any real position.</remarks>
internal sealed class BookChecks(
    PositionBook book, PositionRows rows, PositionFileOptions options, DiagnosticBag problems)
{
    /// <summary>The largest plausible position in dollars.</summary>
    private const double MaxPlausibleValue = 2e10;

    /// <summary>The largest position in dollars when the user has stated the units. It keeps all sums finite.</summary>
    private const double MaxValue = 1e15;

    /// <summary>The size in dollars from which a position is compared with the rest of the book.</summary>
    private const double LargeValue = 1e9;

    /// <summary>The largest plausible ratio of a large position to the total of the assets that have none.</summary>
    private const double MaxRatioToRest = 1000;

    /// <summary>The share of the debt that may be liquidatable at the start without an error.</summary>
    private const double MaxLiquidatableShare = 0.5;

    /// <summary>The share of the debt that may have a health factor below <see cref="FarBelowOne"/>.</summary>
    private const double MaxFarBelowShare = 0.2;

    /// <summary>A health factor that a correct book rarely has, even in the middle of a crash.</summary>
    private const double FarBelowOne = 0.9;

    /// <summary>The share of the debt that may be liquidatable at the start without a warning.</summary>
    private const double MaxUnremarkableShare = 0.01;

    /// <summary>The largest plausible ratio of collateral to debt for most borrowers.</summary>
    private const double MaxCover = 100;

    /// <summary>The same ratio for base units, in which mistaken decimals cause far larger errors.</summary>
    private const double MaxBaseUnitCover = 1000;

    /// <summary>Runs the checks. Wrong units also distort health, so only the first failure is reported.</summary>
    /// <param name="path">The file of positions.</param>
    public void Run(string path)
    {
        if (CheckUnits() && CheckCover(path))
        {
            CheckHealth();
        }
    }

    /// <summary>Returns the path of the provenance beside a file, which may vouch for it, or null.</summary>
    public static string? FindProvenance(string path)
    {
        var provenance = Path.Combine(Path.GetDirectoryName(path) ?? "", "provenance.json");
        return new FileInfo(provenance) is { Exists: true, Length: > 0, LinkTarget: null } ? provenance : null;
    }

    private static string Dollars(double value) => QuantityFormat.Text(value, Usd.Info);

    private bool CheckUnits()
    {
        var sizes = MeasureAssets();
        var rest = sizes.Where(size => size.Largest <= LargeValue).Sum(size => size.Total);
        var plausible = rest > 0 ? Math.Clamp(rest * MaxRatioToRest, LargeValue, MaxPlausibleValue) : MaxPlausibleValue;
        var limit = options.Units == AmountUnits.Unstated ? plausible : MaxValue;
        var suspects = Enumerable.Range(0, sizes.Length).Where(asset => sizes[asset].Largest > limit).ToList();
        if (suspects.Count == 0)
        {
            return true;
        }

        var worst = suspects.MaxBy(asset => sizes[asset].Largest);
        var names = string.Join(", ", suspects.Take(10).Select(asset => book.Assets[asset].Name));
        var advice = options.Units == AmountUnits.Unstated
            ? "Divide them by 10^decimals, or give the assets a column 'decimals' and set "
                + $"{options.FormatUnits("base")}. If they are right, set {options.FormatUnits("tokens")}"
            : "Check the amounts, the prices and any decimals";
        problems.Add(rows.File, rows.FindLine(sizes[worst].Owner!, worst), 1, "BASE_UNITS",
            $"this position in {book.Assets[worst].Name} is worth {Dollars(sizes[worst].Largest)}, so the amounts of "
                + $"{names}{(suspects.Count > 10 ? " and others" : "")} seem to be in base units instead of tokens. "
                + advice);
        return false;
    }

    /// <summary>Returns whether the provenance of an import beside a file has the hash of that file.</summary>
    private static bool IsImported(string path)
    {
        try
        {
            using var file = BoundedFile.OpenShared(path);
            return FindProvenance(path) is { } provenance
                && BoundedFile.ReadAllText(provenance)
                    .Contains(Convert.ToHexStringLower(SHA256.HashData(file)), StringComparison.Ordinal);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Rejects a book that is implausibly healthy, unless the user or an import vouches for it.</summary>
    private bool CheckCover(string path)
    {
        var isBase = options.Units == AmountUnits.Base;
        if (options.Units == AmountUnits.Tokens
            || IdleCollateral.Find(book, isBase ? MaxBaseUnitCover : MaxCover) is not { Largest: { } largest } idle
            || IsImported(path))
        {
            return true;
        }

        var subject = idle.Asset is null ? "the book is" : $"the accounts in {idle.Asset} are";
        var remedy = isBase ? "convert them to tokens and set" : "set";
        var finding = $"{subject} implausibly healthy: borrowers owe only {Dollars(idle.Debt)} against "
            + $"{Dollars(idle.Collateral)} of collateral";
        problems.Add(rows.File, rows.FindLine(largest), 1, "BASE_UNITS", $"{finding}. Look for thousands separators, "
            + $"and for wrong decimals or prices. If the amounts are right, {remedy} {options.FormatUnits("tokens")}");
        return false;
    }

    private AssetSize[] MeasureAssets()
    {
        var sizes = new AssetSize[book.Assets.Count];
        foreach (var account in book.Accounts)
        {
            for (var index = 0; index < account.Holdings.Count; index++)
            {
                var holding = account.Holdings[index];
                var value = Math.Max(holding.Supplied, holding.Borrowed) * book.Assets[holding.Asset].Price;
                var size = sizes[holding.Asset];
                sizes[holding.Asset] = value > size.Largest
                    ? new AssetSize(size.Total + value, value, account)
                    : size with { Total = size.Total + value };
            }
        }

        return sizes;
    }

    private void CheckHealth()
    {
        var prices = book.GetPrices();
        var debt = 0.0;
        var liquidatable = 0.0;
        var farBelow = 0.0;
        var largest = 0.0;
        BookAccount? owner = null;
        foreach (var account in book.Accounts)
        {
            var value = book.Evaluate(account, prices);
            debt += value.Debt;
            liquidatable += value.IsLiquidatable ? value.Debt : 0;
            farBelow += value.HealthFactor < FarBelowOne ? value.Debt : 0;
            if (value.IsLiquidatable && value.Debt > largest)
            {
                largest = value.Debt;
                owner = account;
            }
        }

        if (debt == 0 && !options.AcceptsEmpty)
        {
            problems.Add(rows.File, 1, 1, "NO_DEBT", "no account has any debt; check that the export includes loans");
        }
        else if (owner is not null && liquidatable > MaxUnremarkableShare * debt)
        {
            var isPlausible = liquidatable <= MaxLiquidatableShare * debt && farBelow <= MaxFarBelowShare * debt;
            ReportUnderwater(liquidatable, debt, owner, isPlausible);
        }
    }

    private void ReportUnderwater(double liquidatable, double debt, BookAccount account, bool isPlausible)
    {
        var value = book.Evaluate(account, book.GetPrices());
        var message = $"{QuantityFormat.Number(100 * liquidatable / debt)} % of the debt ({Dollars(liquidatable)}) is "
            + "under water at the start, with a health factor below 1. The largest such account is "
            + $"{Diagnostic.Quote(account.Id)}, with a debt of {Dollars(value.Debt)} and a health factor of "
            + $"{QuantityFormat.Number(value.HealthFactor)}";
        const string Causes = ". Look for missing e-mode thresholds or collateral, and for wrong prices or units";
        var line = rows.FindLine(account);
        if (options.AcceptUnderwater || isPlausible)
        {
            problems.Warn(rows.File, line, 1, "UNDERWATER_BOOK", options.AcceptUnderwater ? message : message + Causes);
        }
        else
        {
            problems.Add(rows.File, line, 1, "UNDERWATER_BOOK",
                $"{message}{Causes}. If the book is right, set {options.AcceptUnderwaterText}");
        }
    }

    /// <summary>The dollar value of all positions in an asset, and its largest position with the owner.</summary>
    private readonly record struct AssetSize(double Total, double Largest, BookAccount? Owner);
}
