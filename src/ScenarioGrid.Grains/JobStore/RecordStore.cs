using System.IO.Compression;
using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The records of campaigns in the job store. An embedded silo has none, because its runs have folders.
/// </summary>
/// <remarks>
/// A record has the files of a run folder without <c>cells.csv</c>, which would repeat the results. The chart library
/// is nine tenths of a page, so it is stored once per release, and a stored page has its checksum in its place.
/// </remarks>
/// <param name="store">The job store.</param>
internal sealed class RecordStore(IJobStore store)
{
    private const int ChecksumLength = 64;

    private static readonly Lazy<Library> OwnLibrary = new(Library.Create);

    /// <summary>No text of a user can contain this, because the page encodes control characters.</summary>
    private static ReadOnlySpan<byte> Marker => "\0library:"u8;

    /// <summary>Returns the record of a campaign that has just been accepted, which names its results.</summary>
    public static byte[] Begin(Campaign campaign, string engine) =>
        RecordArchive.Write(engine, resultHash: null, [RecordFile.From(RunColumns.From(campaign))]);

    /// <summary>Renders the record of a completed campaign.</summary>
    /// <param name="campaign">The campaign as it was accepted.</param>
    /// <param name="engine">The version of this silo.</param>
    /// <param name="outcome">Its results and its verdict.</param>
    public static byte[] Complete(Campaign campaign, string engine, RunOutcome outcome)
    {
        var files = RunWriter.ListFiles(outcome).Where(file => file.Name != RunLayout.Cells);
        return RecordArchive.Write(
            engine, outcome.Provenance.ResultHash, files.Prepend(RecordFile.From(RunColumns.From(campaign))),
            (name, content) => name == RunLayout.Page ? RemoveLibrary(content) : content);
    }

    /// <summary>Returns the effects that store the output of <see cref="Complete"/>.</summary>
    public async Task<StoreEffect[]> PrepareAsync(string id, byte[] record)
    {
        var key = StoreKeys.Library(OwnLibrary.Value.Checksum);
        var put = new StoreEffect.Put(StoreKeys.Record(id), record);
        var stored = (await store.ReadAsync(key))[0].Value;
        return stored.AsSpan().SequenceEqual(OwnLibrary.Value.Packed)
            ? [put]
            : [put, new StoreEffect.Put(key, OwnLibrary.Value.Packed)];
    }

    /// <summary>Returns the record of a campaign with its whole page, or no bytes.</summary>
    public async Task<byte[]> ReadAsync(string id)
    {
        var stored = (await store.ReadAsync(StoreKeys.Record(id)))[0].Value ?? [];
        return RecordArchive.Open(stored) is { } archive
            ? await archive.ConvertAsync(RunLayout.Page, InsertLibraryAsync)
            : stored;
    }

    private static byte[] RemoveLibrary(byte[] page)
    {
        var (content, checksum, _) = OwnLibrary.Value;
        var start = page.AsSpan().IndexOf(content);
        byte[] reference = [.. Marker, .. Encoding.ASCII.GetBytes(checksum)];
        return start < 0 ? page : [.. page.AsSpan(0, start), .. reference, .. page.AsSpan(start + content.Length)];
    }

    /// <remarks>If the library is lost, the page no longer has its checksum, and its reader reports that.</remarks>
    private async Task<byte[]> InsertLibraryAsync(byte[] page)
    {
        var start = page.AsSpan().IndexOf(Marker);
        var end = start + Marker.Length + ChecksumLength;
        if (start < 0 || end > page.Length)
        {
            return page;
        }

        var checksum = Encoding.ASCII.GetString(page, end - ChecksumLength, ChecksumLength);
        var library = checksum == OwnLibrary.Value.Checksum
            ? OwnLibrary.Value.Content
            : Library.Unpack((await store.ReadAsync(StoreKeys.Library(checksum)))[0].Value ?? []);
        return [.. page.AsSpan(0, start), .. library, .. page.AsSpan(end)];
    }

    private sealed record Library(byte[] Content, string Checksum, byte[] Packed)
    {
        public static Library Create()
        {
            var content = Encoding.UTF8.GetBytes(ReportAssets.ChartLibrary);
            using var packed = new MemoryStream();
            using (var zip = new GZipStream(packed, CompressionLevel.Optimal))
            {
                zip.Write(content);
            }

            return new Library(content, RecordFile.ComputeChecksum(content), packed.ToArray());
        }

        public static byte[] Unpack(byte[] packed)
        {
            using var content = new MemoryStream();
            try
            {
                using var zip = new GZipStream(new MemoryStream(packed), CompressionMode.Decompress);
                zip.CopyTo(content);
                return content.ToArray();
            }
            catch (InvalidDataException)
            {
                return [];
            }
        }
    }
}
