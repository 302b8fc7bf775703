namespace ScenarioGrid.Engine.Yaml;

/// <summary>A scalar: a string, number or Boolean value whose type is determined during binding.</summary>
public sealed class SpecScalar : SpecNode
{
    private readonly int _textColumn;

    /// <summary>Creates a scalar.</summary>
    /// <param name="parent">The enclosing list or map, or null.</param>
    /// <param name="segment">
    /// The last part of <see cref="SpecNode.Path"/>: a key, or an index such as <c>[2]</c>.
    /// </param>
    /// <param name="file">The name of the file.</param>
    /// <param name="line">The line of the value, counted from 1.</param>
    /// <param name="column">The column of the value, including any opening quote, counted from 1.</param>
    /// <param name="text">The text without quotes and escapes.</param>
    /// <param name="isPlain">True if the text was written without quotes and not as a block.</param>
    /// <param name="textColumn">
    /// The column at which the text starts, or 0 if the file does not contain it verbatim.
    /// </param>
    public SpecScalar(
        SpecNode? parent, string segment, string file, int line, int column, string text, bool isPlain, int textColumn)
        : base(parent, segment, file, line, column)
    {
        Text = text;
        IsPlain = isPlain;
        _textColumn = textColumn;
    }

    /// <summary>The text without quotes and escapes. Empty for <c>key:</c> without a value.</summary>
    public string Text { get; }

    /// <summary>True when the text was written without quotes and not as a block.</summary>
    public bool IsPlain { get; }

    /// <inheritdoc/>
    public override string Shape => "a value";

    /// <summary>
    /// Returns the column of a character of <see cref="Text"/>. If escapes or line breaks make the text differ from the
    /// source, returns the column of the whole value.
    /// </summary>
    /// <param name="offset">Index into <see cref="Text"/>.</param>
    public int ColumnOf(int offset) => _textColumn > 0 ? _textColumn + offset : Column;

    internal override SpecScalar CopyUnder(SpecNode? parent, string segment) =>
        new(parent, segment, File, Line, Column, Text, IsPlain, _textColumn);
}
