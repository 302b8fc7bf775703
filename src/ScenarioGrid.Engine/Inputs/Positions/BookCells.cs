using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The parsing of cells that occur in both the file of positions and the file of assets.</summary>
internal static class BookCells
{
    /// <summary>The maximum length of the name of an account, an asset or a price factor.</summary>
    public const int MaxNameLength = SafeName.MaxSymbolLength;

    /// <summary>Returns a name that is safe to print, or reports an error and returns null.</summary>
    public static string? ReadName(this ColumnFile file, FileColumn column)
    {
        var name = file.RequiredText(column);
        if (name is null || (name.Length <= MaxNameLength && !HasControlCharacter(name)))
        {
            return name;
        }

        file.Invalid(column, "INVALID_NAME", $"use at most {MaxNameLength} printable characters");
        return null;
    }

    /// <summary>Returns a fraction, or null if the cell is empty or has been reported as invalid.</summary>
    public static double? ReadOptionalFraction(this ColumnFile file, FileColumn column) =>
        file.IsEmpty(column) ? null : file.Fraction(column);

    /// <summary>Returns a liquidation bonus, or reports an error and returns null.</summary>
    /// <remarks>Aave and Compound store 1 plus the bonus. A value of 1 or more is therefore taken for a mistake.
    /// </remarks>
    public static double? ReadBonus(this ColumnFile file, FileColumn column) =>
        Amount.Parse(file.Text(column).Replace(',', '.')) >= 1
            ? file.Invalid(column, "OUT_OF_RANGE", "write a bonus of 5 % as 0.05, not as 5, 1.05 or 10500")
            : file.Fraction(column);

    /// <summary>Returns an amount, or null if the cell is empty or has been reported as invalid.</summary>
    public static double? ReadOptionalAmount(this ColumnFile file, FileColumn column) =>
        file.IsEmpty(column) ? null : file.NonNegative(column);

    /// <summary>Returns a switch, or null if the cell is empty.</summary>
    public static bool? ReadOptionalSwitch(this ColumnFile file, FileColumn column)
    {
        if (file.IsEmpty(column))
        {
            return null;
        }

        var text = file.Text(column);
        if (!bool.TryParse(text, out var isOn) && text is not ("0" or "1"))
        {
            file.Invalid(column, "NOT_A_BOOLEAN", "write true or false");
        }

        return isOn || text == "1";
    }

    /// <remarks>U+FFFD stands for a character that another program has lost, so two names could be merged.</remarks>
    private static bool HasControlCharacter(ReadOnlySpan<char> text) =>
        text.ContainsAnyInRange('\0', '\u001f') || text.ContainsAnyInRange('\u007f', '\u009f')
        || text.Contains('\ufffd');
}
