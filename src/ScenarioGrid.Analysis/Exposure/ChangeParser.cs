using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.DataFormats;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The parser of changes such as "wstETH.supplyCap=450000" and "modes.rseth.threshold=94%".</summary>
public static partial class ChangeParser
{
    private const string ModePrefix = "modes.";

    private static readonly Dictionary<string, BookTerm> Aliases = new(StringComparer.OrdinalIgnoreCase)
    {
        ["threshold"] = BookTerm.LiquidationThreshold,
        ["bonus"] = BookTerm.LiquidationBonus,
        ["borrowing"] = BookTerm.Borrowable,
        ["debtCeiling"] = BookTerm.DebtCap,
        ["kink"] = BookTerm.RateKink,
        ["slope1"] = BookTerm.RateSlope,
        ["slope2"] = BookTerm.RateSlopeHigh,
    };

    /// <summary>Applies changes to a book and compares the result with it.</summary>
    /// <exception cref="FormatException">A change is invalid. The message quotes it and says how to fix it.</exception>
    public static BookComparison Parse(PositionBook book, IEnumerable<string> changes)
    {
        var texts = new Dictionary<BookSetting, string>();
        var proposed = book;
        foreach (var text in changes)
        {
            var equals = text.LastIndexOf('=');
            Require(equals > 0 && text.AsSpan(0, equals).Contains('.'), text,
                "write ASSET.TERM=VALUE, such as WETH.supplyCap=450000, or modes.MODE.TERM=VALUE");
            var setting = FindSetting(book, text[..equals].Trim(), text);
            Require(texts.TryAdd(setting, text), text, "this term is changed twice; keep one value");

            var current = setting.GetValue(book);
            Require(setting.IsCap || current < Quantity.None, text,
                $"the current value is not known; give {setting.Asset} a {setting.TermName} in the file of assets");
            var value = ParseValue(book, setting, text[(equals + 1)..].Trim(), text);
            Require(!Axis.IsSame(value, current), text, "this is the current value; give the proposed one");
            proposed = setting.Apply(proposed, value);
        }

        foreach (var (setting, text) in texts)
        {
            CheckCollateralTerms(book, proposed, setting, text);
        }

        return new BookComparison(book, proposed);
    }

    private static void Require([DoesNotReturnIf(false)] bool condition, string text, string advice)
    {
        if (!condition)
        {
            throw new FormatException($"{Diagnostic.Quote(text)}: {advice}");
        }
    }

    private static BookSetting FindSetting(PositionBook book, string key, string text)
    {
        var dot = key.LastIndexOf('.');
        if (!key.StartsWith(ModePrefix, StringComparison.Ordinal))
        {
            var asset = FindAsset(book, key[..dot], text);
            return new BookSetting(FindTerm(key[(dot + 1)..], BookSetting.AssetTerms, text), asset);
        }

        // Names of modes and assets may contain dots.
        key = key[ModePrefix.Length..];
        var modes = book.Modes.Select(known => known.Name).ToList();
        var mode = modes.Where(name => key.StartsWith(name + ".", StringComparison.Ordinal)).MaxBy(name => name.Length);
        var typed = key.Split('.')[0];
        Require(mode is not null, text, $"unknown mode {Diagnostic.Quote(typed)}{Suggestion.Text(typed, modes)}. "
            + "Write modes.MODE.TERM, with a mode from the file of modes");
        var parts = key[(mode.Length + 1)..].Split('.', 2);
        var term = FindTerm(parts[0], [.. BookSetting.ModeTerms, BookTerm.Collateral, BookTerm.Borrowable], text);
        Require(BookSetting.ModeTerms.Contains(term) == (parts.Length == 1), text,
            $"only collateral and borrowable name an asset, as in modes.{mode}.borrowable.WETH=true");
        return new BookSetting(term, parts.Length > 1 ? FindAsset(book, parts[1], text) : null, mode);
    }

    private static string FindAsset(PositionBook book, string name, string text)
    {
        var suggestion = Suggestion.Text(name, book.Assets.Select(asset => asset.Name));
        Require(book.IndexOfAsset(name) >= 0, text, $"unknown asset {Diagnostic.Quote(name)}{suggestion}. To list a "
            + "new one, add it to the file of assets with totals and a supplyCap of 0, and raise that cap");
        return name;
    }

    private static BookTerm FindTerm(string name, IReadOnlyList<BookTerm> terms, string text)
    {
        var known = terms.ToDictionary(term => new BookSetting(term, "").TermName, StringComparer.OrdinalIgnoreCase);
        var isKnown = known.TryGetValue(name, out var found) || Aliases.TryGetValue(name, out found);
        Require(isKnown && terms.Contains(found), text, $"unknown term {Diagnostic.Quote(name)}"
            + $"{Suggestion.Text(name, known.Keys)}. The terms are {string.Join(", ", known.Keys)}");
        return found;
    }

    private static double ParseValue(PositionBook book, BookSetting setting, string value, string text)
    {
        var unit = setting.GetUnit(book);
        var isAmbiguous = !setting.IsCap && unit is not null
            && double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out var bare) && bare >= 1;
        Require(!isAmbiguous, text, $"a value of 1 or more needs a unit; write {value}% for a percentage");
        if (unit == PerYear.Info)
        {
            // Proposals state rates without "a year".
            unit = unit with { Suffixes = [.. unit.Suffixes, .. Fraction.Info.Suffixes], AllowsNoSuffix = true };
        }

        var (low, high) = setting.GetRange(book);
        var parameter = new ParameterInfo(
            setting.TermName, unit, low, high, IsInteger: false, Choices: null, Default: 0, Property: null!);
        if (setting.IsCap)
        {
            Require(!value.StartsWith('-'), text, "a cap cannot be negative; write none for no cap");
            value = GroupedNumber().IsMatch(value) ? value.Replace(",", "", StringComparison.Ordinal) : value;
            unit = unit! with { AllowsNoSuffix = true };
            parameter = parameter with { Unit = unit, High = double.MaxValue, AllowsNone = true };
        }

        var problems = new DiagnosticBag();
        var node = new SpecScalar(null, "", "change", 1, 1, value, isPlain: true, textColumn: 0);
        var number = new ValueReader(problems).Read(node, parameter);
        Require(number is not null, text, problems.HasErrors ? problems.Sorted()[0].Message : "");
        Require(number <= high || number is Quantity.None, text, "this cap is worth over a trillion dollars; give it "
            + $"in whole {(setting.Mode is null ? "tokens" : "dollars")}, not in base units");
        return number.Value;
    }

    /// <summary>Matches an amount as reports print it, such as "65,000 wstETH", but not "1,5" or "1,500M".</summary>
    [GeneratedRegex(@"^[1-9][0-9]{0,2}(,[0-9]{3})+(\.[0-9]+)?( [^,]+)?$")]
    private static partial Regex GroupedNumber();

    private static void CheckCollateralTerms(PositionBook book, PositionBook proposed, BookSetting setting, string text)
    {
        if (setting.Term is not (BookTerm.Ltv or BookTerm.LiquidationThreshold or BookTerm.LiquidationBonus))
        {
            return;
        }

        double Get(PositionBook from, BookTerm term) => (setting with { Term = term }).GetValue(from);
        static string Percent(double share) => QuantityFormat.Text(share, Fraction.Info);

        var ltv = Get(proposed, BookTerm.Ltv);
        var threshold = Get(proposed, BookTerm.LiquidationThreshold);

        // Some protocols have one value for both, so their LTV follows the threshold.
        var isOneValue = setting.Term != BookTerm.Ltv && ltv == Get(book, BookTerm.LiquidationThreshold);
        Require(ltv is Quantity.None || ltv <= threshold || isOneValue, text,
            $"the LTV of {Percent(ltv)} would be above the liquidation threshold of {Percent(threshold)}; change both");
        var isRaised = setting.Term != BookTerm.Ltv && setting.GetValue(proposed) > setting.GetValue(book);
        Require(!isRaised || threshold * (1 + Get(proposed, BookTerm.LiquidationBonus)) < 1, text,
            "(1 + bonus) * threshold must be below 1, or every liquidation worsens the position");
    }
}
