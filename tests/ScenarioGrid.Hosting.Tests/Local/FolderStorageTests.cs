using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization;
using Orleans.Serialization.Serializers;
using Orleans.Storage;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Hosting.Local;

namespace ScenarioGrid.Hosting.Tests.Local;

public sealed class FolderStorageTests : IDisposable
{
    private static readonly GrainId Grain = GrainId.Create("monitor", "ada:../a/b");

    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-state-").FullName;
    private readonly ServiceProvider _services = new ServiceCollection().AddSerializer().BuildServiceProvider();

    public void Dispose()
    {
        _services.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_state_survives_reopening_until_it_is_cleared()
    {
        var written = new GrainState<List<string>>(["first"]);
        await OpenStorage().WriteStateAsync("state", Grain, written);

        var read = await ReadAsync("state");
        Assert.Equal(["first"], read.State);
        Assert.Equal(written.ETag, read.ETag);
        Assert.False((await ReadAsync("other")).RecordExists);

        await OpenStorage().ClearStateAsync("state", Grain, read);
        Assert.Empty((await ReadAsync("state")).State!);
        Assert.Empty(Directory.GetFileSystemEntries(_folder));
    }

    [Fact]
    public async Task A_writer_with_an_old_ETag_changes_nothing()
    {
        var storage = OpenStorage();
        var stale = await ReadAsync("state");
        await storage.WriteStateAsync("state", Grain, new GrainState<List<string>>(["first"]));

        await Assert.ThrowsAsync<InconsistentStateException>(() => storage.WriteStateAsync("state", Grain, stale));
        await Assert.ThrowsAsync<InconsistentStateException>(() => storage.ClearStateAsync("state", Grain, stale));

        Assert.Equal(["first"], (await ReadAsync("state")).State);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(33)]
    public async Task A_truncated_file_is_an_error_and_not_an_empty_state(int length)
    {
        await OpenStorage().WriteStateAsync("state", Grain, new GrainState<List<string>>(["first"]));
        var file = Assert.Single(Directory.GetFiles(_folder));
        await File.WriteAllBytesAsync(file, (await File.ReadAllBytesAsync(file))[..length]);

        var error = await Assert.ThrowsAsync<GridException>(() => ReadAsync("state"));

        Assert.Equal(GridErrorCode.StoreLost, error.Code);
        Assert.Contains(file, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reminder_survives_reopening_until_it_is_removed_with_its_ETag()
    {
        var entry = CreateReminder();
        var eTag = await new FileReminderTable(_folder).UpsertRow(entry);

        var table = new FileReminderTable(_folder);
        var read = Assert.Single((await table.ReadRows(Grain)).Reminders);
        Assert.Equal((entry.StartAt, entry.Period, eTag), (read.StartAt, read.Period, read.ETag));
        Assert.Equal(DateTimeKind.Utc, read.StartAt.Kind);

        Assert.False(await table.RemoveRow(Grain, entry.ReminderName, "other"));
        Assert.True(await table.RemoveRow(Grain, entry.ReminderName, eTag!));
        Assert.Null(await new FileReminderTable(_folder).ReadRow(Grain, entry.ReminderName));
    }

    [Theory]
    [InlineData(-1, 0, 1)]
    [InlineData(0, 1, 0)]
    [InlineData(1, 0, 1)]
    [InlineData(0, -1, 0)]
    [InlineData(0, 0, 1)]
    public async Task A_range_of_reminders_excludes_its_start_and_wraps_around(int begin, int end, int expected)
    {
        var table = new FileReminderTable(_folder);
        await table.UpsertRow(CreateReminder());
        var hash = Grain.GetUniformHashCode();

        var rows = await table.ReadRows((uint)(hash + begin), (uint)(hash + end));

        Assert.Equal(expected, rows.Reminders.Count);
    }

    [Fact]
    public void A_state_folder_has_one_user_at_a_time_and_only_its_owner_can_read_the_token()
    {
        var path = Path.Combine(_folder, "runs", "state");
        using (var first = StateFolder.TryLock(path)!)
        {
            first.PublishAccess("http://127.0.0.1:1", first.CreateToken());
            Assert.Null(StateFolder.TryLock(path));
            Assert.Equal(1, StateFolder.ReadAccess(path)?.Url.Port);
            Assert.Null(SecretFile.CheckPrivate(Path.Combine(path, "access")));
        }

        using var second = StateFolder.TryLock(path);
        Assert.NotNull(second);
        Assert.Null(StateFolder.ReadAccess(path));
    }

    [Theory]
    [InlineData("tokens")]
    [InlineData("access")]
    public void A_folder_does_not_become_a_state_folder_at_the_cost_of_a_file(string name)
    {
        var path = Directory.CreateDirectory(Path.Combine(_folder, "project")).FullName;
        var file = Path.Combine(path, name);
        File.WriteAllText(file, "mine");

        Assert.Throws<IOException>(() => StateFolder.TryLock(path));

        Assert.Equal([file], Directory.GetFiles(path));
    }

    private static ReminderEntry CreateReminder() => new()
    {
        GrainId = Grain,
        ReminderName = "tick",
        StartAt = new DateTime(2026, 3, 1, 0, 0, 0, DateTimeKind.Utc),
        Period = TimeSpan.FromMinutes(1),
    };

    private FileGrainStorage OpenStorage() => new(
        _folder, new OrleansGrainStorageSerializer(_services.GetRequiredService<Serializer>()),
        _services.GetRequiredService<IActivatorProvider>());

    private async Task<GrainState<List<string>>> ReadAsync(string stateName)
    {
        var state = new GrainState<List<string>>(["unread"]);
        await OpenStorage().ReadStateAsync(stateName, Grain, state);
        return state;
    }
}
