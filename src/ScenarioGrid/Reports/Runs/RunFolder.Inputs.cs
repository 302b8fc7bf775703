using System.IO.Enumeration;
using System.Text;
using ScenarioGrid.Campaigns;
using ScenarioGrid.Data;

namespace ScenarioGrid.Reports.Runs;

/// <content>The tables of a run, and the check that a folder does not lead outside itself.</content>
public sealed partial class RunFolder
{
    private static void WriteTables(string path, TableSet tables)
    {
        foreach (var table in tables.All)
        {
            var folder = Directory.CreateDirectory(Path.Combine(path, TableSet.FolderName));
            AtomicFile.Write(Path.Combine(folder.FullName, table.Hash), stream => stream.Write(table.Bytes.Span));
        }
    }

    private static TableSet ReadTables(string path, byte[] campaignText)
    {
        try
        {
            return TableSet.Read(path, TableReferences.Find(Encoding.UTF8.GetString(campaignText)));
        }
        catch (TableException e)
        {
            throw new RunFolderException(e.Message);
        }
    }

    /// <summary>Rejects a folder that contains a symbolic link. A run may come from another person, and a link would
    /// let commands and pages read or write files outside it. The folder itself may be a link.</summary>
    private static void RejectLinks(string path)
    {
        var options = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = 0 };
        var entries = new FileSystemEnumerable<string>(
            path, (ref entry) => entry.ToFullPath(), options)
        {
            ShouldIncludePredicate = (ref entry) => entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };
        if (entries.FirstOrDefault() is { } link)
        {
            throw new RunFolderException($"{link} is a symbolic link; replace it with a copy, or remove it");
        }
    }
}
