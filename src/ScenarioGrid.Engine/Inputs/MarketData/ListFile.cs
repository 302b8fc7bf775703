namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The reader of a list, which has one item per line or is the first column of a CSV file.</summary>
public static class ListFile
{
    /// <summary>Returns the first cell that is not empty in each row, unless it starts with '#'.</summary>
    /// <exception cref="PriceFileException">The file is missing or malformed.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static IEnumerable<(int Line, string Text)> Read(string path)
    {
        using var stream = PriceFile.Open(RealPath.Resolve(path), path);
        foreach (var row in new CsvRows(path, stream) { IsList = true }.ReadRows())
        {
            var text = row.ToArray().First(cell => cell.Length > 0);
            if (!text.StartsWith('#'))
            {
                yield return (row.Number, text);
            }
        }
    }
}
