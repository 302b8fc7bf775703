using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Formulas;

/// <summary>The powers of USD and of time in a value of a rule. Tokens count as numbers.</summary>
internal readonly record struct FormulaUnit(int Usd, int Time)
{
    /// <summary>The units that a rule knows. The first of a suffix or of a dimension is preferred.</summary>
    private static readonly (UnitInfo Unit, FormulaUnit Powers)[] Known =
    [
        (Number.Info, Plain), (Fraction.Info, Plain), (Token.Info, Plain), (Count.Info, Plain),
        (Kernel.Units.Usd.Info, Money), (UsdPerToken.Info, Money), (Second.Info, Duration),
        (UsdPerSecond.Info, new(1, -1)), (PerYear.Info, Rate), (PerSecond.Info, Rate),
    ];

    private static readonly string[] Suffixes =
        [.. Known.SelectMany(known => known.Unit.Suffixes, (_, suffix) => suffix.Suffix).Distinct()];

    public static FormulaUnit Plain => default;

    public static FormulaUnit Money => new(1, 0);

    public static FormulaUnit Duration => new(0, 1);

    public static FormulaUnit Rate => new(0, -1);

    /// <summary>The usual unit with these powers, or null if there is none.</summary>
    public UnitInfo? Printable
    {
        get
        {
            var powers = this;
            return Array.Find(Known, known => known.Powers == powers).Unit;
        }
    }

    /// <summary>Returns the powers of a unit, or null for one that a rule does not know, such as blocks.</summary>
    public static FormulaUnit? Find(UnitInfo unit) =>
        Array.FindIndex(Known, known => known.Unit.IsCompatibleWith(unit)) is >= 0 and var at ? Known[at].Powers : null;

    /// <summary>Reads a number and its unit.</summary>
    /// <param name="text">The quantity, such as "2.5M USD".</param>
    /// <param name="offset">Its position in the formula.</param>
    /// <exception cref="FormulaException">The text is no number, or has an unknown unit.</exception>
    public static (double Value, UnitInfo Unit) Read(string text, int offset)
    {
        var parsed = QuantityText.Parse("a number", text, Suffixes);
        if (parsed.Error is { } error)
        {
            throw new FormulaException(error.Message, offset + error.Offset);
        }

        var quantity = parsed.Value;
        var matches = Known.SelectMany(known => known.Unit.Suffixes, (known, suffix) => (known.Unit, Suffix: suffix));
        if (matches.FirstOrDefault(match => match.Suffix.Suffix == quantity.Unit) is ({ } unit, var found))
        {
            return (quantity.ConvertBy(found.Factor), unit);
        }

        return quantity.Unit.Length == 0
            ? (quantity.Number, Number.Info)
            : throw new FormulaException(
                $"'{quantity.Unit}' is not a unit of a rule; use USD, tokens, %, bps, a duration such as 12s, or a "
                + "rate such as 5 %/yr or 2M USD/d", offset + quantity.UnitOffset);
    }

    /// <summary>Returns the powers of a product (1) or of a quotient (-1).</summary>
    public FormulaUnit Combine(FormulaUnit other, int sign) => new(Usd + sign * other.Usd, Time + sign * other.Time);

    /// <inheritdoc/>
    public override string ToString() => (Usd, Time) switch
    {
        (0, 0) => "a plain number",
        (1, 0) => "USD",
        (0, 1) => "a duration",
        (1, -1) => "USD per time",
        (0, -1) => "a rate",
        _ => string.Join(" * ", new[] { Raise("USD", Usd), Raise("time", Time) }.OfType<string>()),
    };

    private static string? Raise(string name, int power) => power switch
    {
        0 => null,
        1 => name,
        _ => FormattableString.Invariant($"{name}^{power}"),
    };
}
