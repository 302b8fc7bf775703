using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The import of one type of <see cref="IInputData"/> from files, and its encoding as a table.</summary>
internal interface IDataFormat
{
    /// <summary>The type of the data.</summary>
    Type DataType { get; }

    /// <summary>Reads the files that a value names. This runs only on the machine that has the campaign file.</summary>
    /// <param name="node">The value of the key: a file name, or a map of file names and options.</param>
    /// <param name="folders">The folders that the campaign may read.</param>
    /// <param name="problems">The collector of errors and warnings.</param>
    /// <returns>The table, or null after reporting a problem.</returns>
    ImportedData? Import(SpecNode node, InputFolders folders, DiagnosticBag problems);

    /// <summary>Decodes a table. Its bytes are untrusted, because any client of a cluster can upload one.</summary>
    /// <exception cref="TableException">The table does not contain valid data of this type.</exception>
    IInputData Decode(Table table);

    /// <summary>Describes a table that <see cref="Decode"/> accepts, for <c>validate</c> and for reports.</summary>
    DataSummary Describe(Table table);

    /// <summary>Creates the JSON schema of the key's value.</summary>
    JsonObject CreateSchema();
}

/// <summary>The result of an import.</summary>
/// <param name="Table">The encoded data.</param>
/// <param name="Origin">Lines that describe the files. They become comments in the stored campaign.</param>
internal sealed record ImportedData(Table Table, IReadOnlyList<string> Origin);
