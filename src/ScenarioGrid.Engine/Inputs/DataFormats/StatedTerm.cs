using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>A term of an asset or a mode with its value, as the user wrote them.</summary>
/// <remarks>Its methods throw a <see cref="FormatException"/> that quotes the text and gives the remedy.</remarks>
/// <param name="Name">The name of the term, such as "threshold".</param>
/// <param name="Value">The value, such as "94%".</param>
/// <param name="Text">The whole statement, such as "modes.eth.threshold=94%".</param>
public sealed partial record StatedTerm(string Name, string Value, string Text)
{
    /// <summary>The value of a cap that admits nothing.</summary>
    public const string Closed = "closed";

    private static readonly Dictionary<string, BookTerm> Terms =
        new(Enum.GetValues<BookTerm>().ToDictionary(GetName), StringComparer.OrdinalIgnoreCase)
        {
            ["threshold"] = BookTerm.LiquidationThreshold,
            ["bonus"] = BookTerm.LiquidationBonus,
            ["borrowing"] = BookTerm.Borrowable,
            ["debtCeiling"] = BookTerm.DebtCap,
            ["kink"] = BookTerm.RateKink,
            ["slope1"] = BookTerm.RateSlope,
            ["slope2"] = BookTerm.RateSlopeHigh,
        };

    /// <summary>The term, or null if the name is not that of a <see cref="BookTerm"/>.</summary>
    public BookTerm? Term => Terms.TryGetValue(Name, out var term) ? term : null;

    /// <summary>Returns true if both names are spellings of the same term.</summary>
    public bool IsNamed(string name) => Terms.TryGetValue(name, out var term)
        ? term == Term
        : name.Equals(Name, StringComparison.OrdinalIgnoreCase);

    /// <summary>Rejects the statement unless a condition holds.</summary>
    public void Require([DoesNotReturnIf(false)] bool condition, string advice)
    {
        if (!condition)
        {
            throw new FormatException($"{Diagnostic.Quote(Text)}: {advice}");
        }
    }

    /// <summary>Returns the term, which must be one of those allowed.</summary>
    /// <param name="allowed">The terms.</param>
    /// <param name="otherNames">The names that the caller reads itself, for the message.</param>
    public BookTerm RequireTerm(IReadOnlyList<BookTerm> allowed, params string[] otherNames)
    {
        string[] names = [.. allowed.Select(GetName), .. otherNames];
        var term = Term;
        Require(term is not null && allowed.Contains(term.Value), $"unknown term {Diagnostic.Quote(Name)}"
            + $"{Suggestion.Text(Name, names)}. The terms are {string.Join(", ", names)}");
        return term.Value;
    }

    /// <summary>Returns the value for a setting of a book, in base units.</summary>
    public double ReadValue(PositionBook book, BookSetting setting)
    {
        var unit = setting.GetUnit(book);
        var (low, high) = setting.GetRange(book);
        var parameter = CreateParameter(setting.TermName, unit, low, high);
        if (setting.IsCap)
        {
            var unitName = setting.Mode is null ? "tokens" : "dollars";
            return Value == Closed ? 0 : ReadCap(parameter, unitName);
        }

        if (setting.Term == BookTerm.Price)
        {
            return ReadAmount(parameter);
        }

        var isBare = double.TryParse(Value, NumberStyles.Float, CultureInfo.InvariantCulture, out var bare);
        var isAmbiguous = unit is not null && isBare && bare >= 1;
        Require(!isAmbiguous, $"a value of 1 or more needs a unit; write {Value}% for a percentage");
        if (unit == PerYear.Info)
        {
            // Proposals state rates without "a year".
            unit = unit with { Suffixes = [.. unit.Suffixes, .. Fraction.Info.Suffixes], AllowsNoSuffix = true };
        }

        return Read(Value, parameter with { Unit = unit });
    }

    /// <summary>Returns the value as an amount of dollars within a range.</summary>
    internal double ReadDollars(double low, double high) => ReadAmount(CreateParameter(Name, Usd.Info, low, high));

    private static string GetName(BookTerm term) => new BookSetting(term, "").TermName;

    private static ParameterInfo CreateParameter(string name, UnitInfo? unit, double low, double high) =>
        new(name, unit, low, high, IsInteger: false, Choices: null, Default: 0, Property: null!);

    /// <summary>Matches an amount as reports print it, such as "65,000 wstETH", but not "1,5" or "1,500M".</summary>
    [GeneratedRegex(@"^[1-9][0-9]{0,2}(,[0-9]{3})+(\.[0-9]+)?( [^,]+)?$")]
    private static partial Regex GroupedNumber();

    private double ReadCap(ParameterInfo parameter, string wholeUnits)
    {
        Require(!Value.StartsWith('-'), "a cap cannot be negative; write none for no cap");
        var cap = ReadAmount(parameter with { High = double.MaxValue, AllowsNone = true });
        Require(cap != 0, $"0 is ambiguous, because on Aave it removes the cap; write none for no cap, or {Closed} to "
            + "allow nothing more");
        Require(cap <= parameter.High || cap is Quantity.None,
            $"this cap is worth over a trillion dollars; give it in whole {wholeUnits}, not in base units");
        return cap;
    }

    private double ReadAmount(ParameterInfo parameter)
    {
        var value = GroupedNumber().IsMatch(Value) ? Value.Replace(",", "", StringComparison.Ordinal) : Value;
        return Read(value, parameter with { Unit = parameter.Unit! with { AllowsNoSuffix = true } });
    }

    private double Read(string value, ParameterInfo parameter)
    {
        var problems = new DiagnosticBag();
        var node = new SpecScalar(null, "", "change", 1, 1, value, isPlain: true, textColumn: 0);
        var number = new ValueReader(problems).Read(node, parameter);
        Require(number is not null, problems.HasErrors ? problems.Sorted()[0].Message : "");
        return number.Value;
    }
}
