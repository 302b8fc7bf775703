using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The reader of a parameter value. It checks the syntax, the unit and the range.</summary>
public sealed class ValueReader(DiagnosticBag problems)
{
    private static readonly string[] AllSymbols = typeof(UnitInfo).Assembly.GetTypes()
        .Where(t => t.IsValueType && typeof(IUnit).IsAssignableFrom(t))
        .SelectMany(t => ((UnitInfo)t.GetProperty(nameof(IUnit.Info))!.GetValue(null)!).Suffixes)
        .Select(s => s.Suffix).Distinct().ToArray();

    public DiagnosticBag Problems => problems;

    /// <summary>Returns the value in base units, or null after reporting an error.</summary>
    public double? Read(SpecNode node, ParameterInfo parameter) => Read(node, parameter, out _);

    /// <inheritdoc cref="Read(SpecNode, ParameterInfo)"/>
    public double? Read(SpecNode node, ParameterInfo parameter, out UnitSuffix suffix)
    {
        suffix = new UnitSuffix("", 1);
        if (parameter.ExclusionReason is { } reason)
        {
            problems.Add(node, "NO_EFFECT", $"{parameter.Name} has no effect here, because {reason}; remove it");
            return null;
        }

        if (node is not SpecScalar scalar)
        {
            problems.Add(node, "SHAPE", $"{parameter.Name} takes one value, not {node.Shape}");
            return null;
        }

        if (parameter.IsSwitch)
        {
            var isValid = NumberText.ParseBoolean(scalar.Text).TryGet(scalar, problems, out var isOn);
            return isValid ? Convert.ToDouble(isOn) : null;
        }

        if (parameter.Unit is { } unit && scalar.Text == Quantity.NoneText)
        {
            if (parameter.AllowsNone)
            {
                return Quantity.None;
            }

            problems.Add(scalar, "RANGE", $"{parameter.Name} cannot be none; it needs {unit.Name} like {unit.Example}");
            return null;
        }

        if (parameter.Choices is not null)
        {
            return ReadChoice(scalar, parameter);
        }

        // In a proposal, "+2 %" would look like an increase, but would set the value to 2 %.
        if (parameter.Low >= 0 && scalar.Text.StartsWith('+'))
        {
            problems.Add(scalar, "SIGN", $"{parameter.Name} takes a value, not an increase; write it without '+'");
            return null;
        }

        var quantity = ReadQuantity(scalar, parameter.Name, parameter.Unit!, out suffix);
        if (quantity is not { } written)
        {
            return null;
        }

        var value = ParameterBound.Snap(parameter, written);
        return ValidateRange(scalar, parameter, value, suffix) ? value : null;
    }

    /// <summary>Reads a quantity with one of the suffixes of its unit, and converts it to base units.</summary>
    public double? ReadQuantity(SpecScalar scalar, string key, UnitInfo unit, out UnitSuffix suffix)
    {
        WorkBudget.Check();
        suffix = new UnitSuffix("", 1);
        var parsed = QuantityText.Parse(key, scalar.Text, AllSymbols);
        if (parsed.Error is { } fault && fault.Code == NumberText.BadFormat.Code)
        {
            parsed = fault with { Message = $"{key} needs {unit.Name} like {unit.Example}; {fault.Message}" };
        }

        if (!parsed.TryGet(scalar, problems, out var quantity))
        {
            return null;
        }

        if (quantity.Unit.Length == 0 && unit.AllowsNoSuffix)
        {
            return quantity.Number;
        }

        foreach (var accepted in unit.Suffixes)
        {
            if (accepted.Suffix == quantity.Unit)
            {
                suffix = accepted;
                return quantity.ConvertBy(accepted.Factor);
            }
        }

        var unknown = quantity.Unit switch
        {
            "" => "",
            var symbol when AllSymbols.Contains(symbol) => $", not {Diagnostic.Quote(symbol)}",
            var symbol => $"; {Diagnostic.Quote(symbol)} is not a unit"
                + Suggestion.UnitText(symbol, unit.Suffixes.Select(a => a.Suffix)),
        };
        var column = scalar.ColumnOf(Math.Min(quantity.UnitOffset, Math.Max(0, scalar.Text.Length - 1)));
        var message = $"{key} needs {unit.Name} like {unit.Example}{unknown}";
        var baseUnit = quantity.Unit.Length == 0 ? unit.Suffixes.FirstOrDefault(a => a.Factor == 1).Suffix : null;
        problems.Add(new Diagnostic(scalar.File, scalar.Line, column, "UNIT", message) { BaseUnit = baseUnit });
        return null;
    }

    /// <summary>Reads a bounded duration in seconds, for a key such as <c>tick</c> that is not a parameter.</summary>
    public double? ReadDuration(SpecNode node, string key, double low, double high)
    {
        var parameter = new ParameterInfo(
            key, Second.Info, low, high, IsInteger: false, Choices: null, Default: 0, Property: null!);
        return Read(node, parameter);
    }

    private double? ReadChoice(SpecScalar scalar, ParameterInfo parameter)
    {
        for (var i = 0; i < parameter.Choices!.Count; i++)
        {
            if (parameter.Choices[i] == scalar.Text)
            {
                return i;
            }
        }

        problems.Add(scalar, "CHOICE", $"{parameter.Name} is {Diagnostic.Quote(scalar.Text)}; it must be one of "
            + $"{string.Join(", ", parameter.Choices)}{Suggestion.Text(scalar.Text, parameter.Choices)}");
        return null;
    }

    private bool ValidateRange(SpecScalar scalar, ParameterInfo parameter, double value, UnitSuffix suffix)
    {
        if (value >= parameter.Low && value <= parameter.High && (!parameter.IsInteger || value == Math.Round(value)))
        {
            return true;
        }

        var unit = parameter.Unit!;
        if (unit.IsCompatibleWith(Fraction.Info) && parameter is { Low: >= 0, High: <= 1 } && value is > 1 and <= 100
            && !scalar.Text.Contains('%', StringComparison.Ordinal))
        {
            // No value is suggested, because a fee of 30 is more likely in basis points than in percent.
            problems.Add(scalar, "RANGE",
                $"{parameter.Name} must be a fraction between 0 and 1, or have the unit % or bps");
        }
        else if (parameter.IsInteger && value != Math.Round(value))
        {
            problems.Add(scalar, "RANGE", $"{parameter.Name} is {scalar.Text}; it must be an integer");
        }
        else
        {
            string Format(double bound) => ParameterBound.Format(parameter, bound, FormatBound(bound, unit, suffix));
            problems.Add(scalar, "RANGE", $"{parameter.Name} is {scalar.Text}; it must be between "
                + $"{Format(parameter.Low)} and {Format(parameter.High)}"
                + (parameter.AllowsNone ? ", or none for no limit" : ""));
        }

        return false;
    }

    /// <summary>Formats a bound in the unit that the user wrote, unless it is very large or very small.</summary>
    private static string FormatBound(double value, UnitInfo unit, UnitSuffix suffix)
    {
        if (Math.Abs(value) is 0 or (>= 1e-3 and < 1e4))
        {
            return (QuantityFormat.Divide(value, suffix.Factor).ToString("R", CultureInfo.InvariantCulture)
                + " " + suffix.Suffix).Trim();
        }

        return Math.Abs(value) < 1e-3
            ? (value.ToString("0.############", CultureInfo.InvariantCulture) + " " + unit.Symbol).Trim()
            : QuantityFormat.Text(value, unit);
    }
}
